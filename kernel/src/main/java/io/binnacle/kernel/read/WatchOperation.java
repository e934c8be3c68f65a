package io.binnacle.kernel.read;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.negotiation.OutputFormat.Encoding;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.registry.ResourceVersionParser;
import io.binnacle.kernel.registry.Watcher;
import io.binnacle.kernel.rendering.TableRendering;
import io.binnacle.kernel.rendering.WatchEncoding;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.model.KubernetesVersion;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Watches a collection: GET with `watch`.
public final class WatchOperation implements Operation {
  /// Upstream's `--min-request-timeout`: watches without `timeoutSeconds` end after a random time
  /// of one to two times this value.
  private static final double SHORTEST_SECONDS = 1800;

  /// The longest timeout: longer than any server runs, and in nanoseconds it still fits a `long`.
  private static final long LONGEST_SECONDS = 1L << 32;

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int UNAVAILABLE = 503;

  private final Set<EngineOption> engineOptions;
  private final KubernetesVersion version;
  private final ObjectStore store;
  private final WatchEncoding encoding;
  private final RandomGenerator random;

  public WatchOperation(
      Set<EngineOption> engineOptions,
      KubernetesVersion version,
      ObjectStore store,
      WatchEncoding encoding,
      RandomGenerator random) {
    this.engineOptions = engineOptions;
    this.version = version;
    this.store = store;
    this.encoding = encoding;
    this.random = random;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.outputOfWatchableRoute(target);
    CollectionOptions options = CollectionOptions.of(target.request().query());
    SelectionPredicate selection = SelectionPredicate.of(version, engineOptions, target, options);
    WatchStart start = start(options);
    TableRendering.checkIncludeObject(target, format);
    if (format.encoding() == Encoding.YAML) {
      throw ApiErrors.notAcceptable(
          List.of(
              "application/json;stream=watch", "application/vnd.kubernetes.protobuf;stream=watch"));
    }
    WatchEncoding.Encoder encoder = encoding.encoder(target, format);
    Duration timeout = timeout(options);
    if (timeout.isZero()) {
      return response(encoder, new EndedWatchBody(List.of()));
    }
    RequestMemory.Scope initialEvents = RequestMemory.current().scope();
    try {
      if (start instanceof WatchStart.After(long revision)) {
        store.requireVisibleHistory(
            target.definition(), target.key().namespace(), revision, target.request().deadline());
      }
      Watcher watcher =
          store.watch(
              target.definition(),
              target.key().namespace(),
              selection,
              start,
              target.request().deadline());
      return response(
          encoder,
          new ActiveWatchBody(
              watcher,
              initialEvents,
              encoder,
              timeout,
              options.allowWatchBookmarks(),
              options.isStreamingList()));
    } catch (ApiException refused) {
      if (refused.status().code() == UNAVAILABLE || refused.status().code() == TOO_MANY_REQUESTS) {
        throw refused;
      }
      // As upstream: the response is 200, with the error as its only event.
      return response(encoder, new EndedWatchBody(List.of(encoder.error(refused.status()))));
    }
  }

  private static Response response(WatchEncoding.Encoder encoder, WatchBody body) {
    return new Response.Watch(200, encoder.mediaType(), List.of(), body);
  }

  private Duration timeout(CollectionOptions options) {
    long seconds = options.timeoutSeconds().orElse(0);
    if (seconds == 0) {
      return Duration.ofMillis((long) (1000 * SHORTEST_SECONDS * (1 + random.nextDouble())));
    }
    return Duration.ofSeconds(Math.clamp(seconds, 0, LONGEST_SECONDS));
  }

  private static WatchStart start(CollectionOptions options) {
    String version = options.resourceVersion();
    long revision = version.isEmpty() ? 0 : ResourceVersionParser.parseForWatch(version);
    if (options.wantsInitialEvents()) {
      return new WatchStart.Everything(
          version.isEmpty()
              ? new ListVersion.Latest()
              : revision == 0 ? new ListVersion.Any() : new ListVersion.NotOlderThan(revision));
    }
    if (revision > 0) {
      return new WatchStart.After(revision);
    }
    // Without `sendInitialEvents`, only a path below `/watch/` without `watch` in the query gets
    // here: such a watch begins with what is in the cache.
    return options.sendInitialEvents().isEmpty()
        ? new WatchStart.Everything(new ListVersion.Any())
        : new WatchStart.Now(version.isEmpty() ? new ListVersion.Latest() : new ListVersion.Any());
  }
}
