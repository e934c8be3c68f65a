package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.StorageException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.random.RandomGenerator;

/// Handles `/binnacle/scrub`. A scrub can outlast any request, so a POST starts one, or joins the
/// one that is running, and returns its `id`. The client then gets `/binnacle/scrub/ID` until the
/// response is `finished` and has the `problems`. Thread-safe.
public final class ScrubHandler {
  public static final String PATH = "/binnacle/scrub";

  /// Another client may start a scrub before the first one has fetched its result.
  static final int KEPT_RESULTS = 16;

  private final Maintenance maintenance;
  private final Executor executor;
  private final RandomGenerator random;

  /// By ID, the newest last. The IDs are random, so that neither a restarted server nor another one
  /// behind the same load balancer returns the result of a different scrub.
  private final SequencedMap<String, Future<List<FileProblem>>> scrubs = new LinkedHashMap<>();

  /// @param problems empty until the scrub is finished
  public record Progress(String id, boolean finished, Optional<List<FileProblem>> problems) {}

  public ScrubHandler(Maintenance maintenance, Executor executor, RandomGenerator random) {
    this.maintenance = maintenance;
    this.executor = executor;
    this.random = random;
  }

  public PathHandler routes() {
    return new Router(
        Route.post(PATH, _ -> start()),
        Route.get(PATH + "/{id}", call -> progress(call.parameter("id"))));
  }

  private synchronized Response start() throws StorageException {
    if (scrubs.values().stream().allMatch(Future::isDone)) {
      Maintenance.Scrubbing scrubbing =
          maintenance
              .scrubbing()
              .orElseThrow(
                  () ->
                      new StorageException(
                          StorageException.Code.UNSUPPORTED,
                          "this store cannot check its files while it serves"));
      FutureTask<List<FileProblem>> scrub = new FutureTask<>(scrubbing::scrub);
      executor.execute(scrub);
      scrubs.put(HexFormat.of().toHexDigits(random.nextLong()), scrub);
      if (scrubs.size() > KEPT_RESULTS) {
        scrubs.sequencedKeySet().removeFirst();
      }
    }
    return progress(scrubs.sequencedKeySet().getLast());
  }

  private synchronized Response progress(String id) throws StorageException {
    Future<List<FileProblem>> scrub = scrubs.get(id);
    if (scrub == null) {
      throw new ApiException(
          Status.failure(
              404,
              "NotFound",
              "this server has no such scrub: it has restarted, or a load balancer chose another"
                  + " server; connect to one server directly, and scrub again"));
    }
    boolean isFinished = scrub.isDone();
    return JsonResponses.of(
        new Progress(id, isFinished, isFinished ? Optional.of(result(scrub)) : Optional.empty()));
  }

  private static List<FileProblem> result(Future<List<FileProblem>> scrub) throws StorageException {
    if (scrub.state() == Future.State.SUCCESS) {
      return scrub.resultNow();
    }
    Throwable failure = scrub.exceptionNow();
    if (failure instanceof StorageException ofStore) {
      throw ofStore;
    }
    throw ApiErrors.internal("the scrub failed: " + failure, failure);
  }
}
