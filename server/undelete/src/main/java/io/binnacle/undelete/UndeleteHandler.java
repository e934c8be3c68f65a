package io.binnacle.undelete;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.dashboard.history.RetainedChanges;
import io.binnacle.httpserver.JsonResponse;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.json.Json;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The paths that `binnacle undelete` calls. They are not a stable API. Thread-safe.
public final class UndeleteHandler {
  public static final String DELETED_CRDS = "/binnacle/undelete/crds";
  public static final String DELETION = "/binnacle/undelete/deletion";
  public static final String HISTORY = "/binnacle/undelete/history";
  public static final String BACKUPS = "/binnacle/undelete/backups";
  public static final String DECRYPT = "/binnacle/undelete/decrypt";
  public static final String RESTORE = "/binnacle/undelete/restore";

  private final AuthorizationChain authorization;
  private final Supplier<RetainedChanges> history;
  private final ScheduledCopies backups;
  private final ObjectRestorer restorer;

  /// @param olderThan the time of the backup that was searched last
  public record BackupSearch(List<ObjectRef> targets, Optional<String> olderThan) {}

  /// @param value in a response, empty if the server cannot decrypt it
  public record StoredValue(Bytes key, Optional<Bytes> value) {}

  public record DeletedCrds(List<ObjectValue> items) {}

  /// @param history throws an `ApiException` until the store is open
  public UndeleteHandler(
      AuthorizationChain authorization,
      Supplier<RetainedChanges> history,
      ScheduledCopies backups,
      ObjectRestorer restorer) {
    this.authorization = authorization;
    this.history = history;
    this.backups = backups;
    this.restorer = restorer;
  }

  public PathHandler routes() {
    return new Router(
        route(DELETED_CRDS, _ -> JsonResponse.of(new DeletedCrds(historyScan().deletedCrds()))),
        route(DELETION, this::deletion),
        route(HISTORY, this::searchHistory),
        route(BACKUPS, this::searchBackups),
        route(DECRYPT, this::decrypt),
        route(RESTORE, this::restore));
  }

  /// A role for these paths is not enough: whoever chooses UIDs can revive any token, and the
  /// responses have the Secrets of every namespace.
  private Route route(String path, Route.Handler handler) {
    return Route.post(
        path,
        call -> {
          UserInfo user = call.user().get();
          if (!authorization.allows(
              new AccessRequest.ResourceAccess(user, "*", "*", "*", "*", "", "", ""))) {
            throw ApiErrors.withEmptyDetails(
                403,
                "Forbidden",
                "only a user with all permissions, as of the role cluster-admin, can undelete objects");
          }
          return handler.handle(call);
        });
  }

  private HistoryScan historyScan() {
    RetainedChanges changes = history.get();
    return new HistoryScan(changes, changes.newestRevision(), RequestMemory.current());
  }

  private Response deletion(Route.Call call) {
    return JsonResponse.of(
        ScanLine.End.ofHistory(
            historyScan().deletionOf(body(call, ObjectRef.class)), List.of(), List.of()));
  }

  private Response searchHistory(Route.Call call) {
    ObjectRef target = body(call, ObjectRef.class);
    HistoryScan scan = historyScan();
    return lines(found -> scan.run(target, found));
  }

  private Response searchBackups(Route.Call call) {
    BackupSearch search = body(call, BackupSearch.class);
    RequestMemory memory = RequestMemory.current();
    try {
      Instant olderThan = search.olderThan().map(Instant::parse).orElse(Instant.MAX);
      return lines(found -> backups.searchNewest(search.targets(), olderThan, memory, found));
    } catch (DateTimeParseException e) {
      throw ApiErrors.badRequest("olderThan is not a time");
    }
  }

  private static Response lines(Function<Consumer<ObjectValue>, ScanLine.End> scan) {
    return new Response.LargeContent(
        200,
        "application/x-ndjson",
        List.of(),
        out -> {
          // The client's time limit is for the headers.
          out.flush();
          ScanLine.End end =
              scan.apply(object -> write(new ScanLine(Optional.of(object), Optional.empty()), out));
          write(new ScanLine(Optional.empty(), Optional.of(end)), out);
        });
  }

  private static void write(ScanLine line, OutputStream out) {
    try {
      out.write(Json.write(line));
      out.write('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Response decrypt(Route.Call call) {
    StoredValue sealed = body(call, StoredValue.class);
    return JsonResponse.of(
        new StoredValue(
            sealed.key(),
            sealed
                .value()
                .flatMap(value -> backups.decrypt(new Entry(sealed.key(), value, 1, 1, 1, 0)))));
  }

  private Response restore(Route.Call call) {
    boolean isDryRun = !call.request().query().all("dryRun").isEmpty();
    return JsonResponse.of(
        restorer.restore(call.user().get(), body(call, ObjectValue.class), isDryRun));
  }

  private static <T> T body(Route.Call call, Class<T> type) {
    byte[] body = call.request().body().read();
    ObjectMemory.reserveToParseText(body, /* isJson= */ true);
    try {
      return Json.read(body, type);
    } catch (MalformedException e) {
      throw ApiErrors.badRequest(String.valueOf(e.getMessage()));
    }
  }
}
