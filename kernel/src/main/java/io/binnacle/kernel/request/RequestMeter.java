package io.binnacle.kernel.request;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.metrics.RequestLabels;
import io.binnacle.kernel.metrics.RequestMetrics;
import io.binnacle.kernel.metrics.RequestMetrics.LongRunning;
import io.binnacle.kernel.metrics.RequestMetrics.WatchEventMeter;
import io.binnacle.kernel.request.RequestStage.ResolvedRequest;
import io.binnacle.kernel.trace.RequestTrace;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Records the metrics of requests: when the response is ready, and for watches and other
/// long-running requests when they end. Thread-safe.
final class RequestMeter {
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int TIMEOUT = 504;

  private final RequestMetricLabels labels;
  private final RequestMetrics metrics;

  RequestMeter(Supplier<ResourceCatalog> catalog, RequestMetrics metrics) {
    this.labels = new RequestMetricLabels(catalog);
    this.metrics = metrics;
  }

  /// Returns the response, whose end is recorded too if it is long-running.
  ///
  /// @param whenEnded called then
  Response measure(
      ResolvedRequest request, Response response, RequestTrace trace, Runnable whenEnded) {
    RequestLabels requestLabels = labels.of(request, response.status());
    if (!isRefusedAccess(response)) {
      labels
          .deprecated(request)
          .ifPresent(r -> metrics.markDeprecated(requestLabels, r.removedRelease()));
    }
    return switch (response) {
      case Response.Content content -> {
        record(requestLabels, trace);
        metrics.recent().record(requestLabels, trace.elapsed());
        whenEnded.run();
        metrics.recordResponseSize(requestLabels, content.body().length());
        if (isTermination(content)) {
          metrics.countTermination(requestLabels);
        }
        yield content;
      }
      case Response.LargeContent large -> {
        record(requestLabels, trace);
        metrics.recent().record(requestLabels, trace.elapsed());
        whenEnded.run();
        yield large;
      }
      case Response.Watch watch ->
          ObservedWatch.of(
              watch, eventCounter(requestLabels), begin(requestLabels, trace, whenEnded));
      case Response.Proxied proxied ->
          new Response.Proxied(
              proxied.status(),
              proxied.contentType(),
              proxied.headers(),
              proxied.body().afterClose(begin(requestLabels, trace, whenEnded)));
      case Response.Upgrade upgrade ->
          new Response.Upgrade(
              upgrade.headers(),
              upgrade.tunnel().afterClose(begin(requestLabels, trace, whenEnded)));
    };
  }

  private static boolean isRefusedAccess(Response response) {
    return response.status() == UNAUTHORIZED || response.status() == FORBIDDEN;
  }

  private void record(RequestLabels requestLabels, RequestTrace trace) {
    metrics.record(requestLabels, trace.elapsed(), trace.outside());
  }

  private Consumer<WatchBody.Batch> eventCounter(RequestLabels requestLabels) {
    WatchEventMeter events = metrics.watchEvents(requestLabels);
    return batch -> {
      if (!batch.frames().isEmpty()) {
        events.sent(batch.frames());
      }
    };
  }

  /// Returns the action for the end of the response, which several threads may report.
  private Runnable begin(RequestLabels requestLabels, RequestTrace trace, Runnable whenEnded) {
    LongRunning active = metrics.beginLongRunning(requestLabels);
    AtomicBoolean ended = new AtomicBoolean();
    return () -> {
      if (ended.compareAndSet(false, true)) {
        active.close();
        record(requestLabels, trace);
        whenEnded.run();
      }
    };
  }

  /// Whether the server ended the request to protect itself. Unlike the refusal of an eviction,
  /// that of a limit is plain text.
  private static boolean isTermination(Response.Content response) {
    return response.status() == TIMEOUT
        || (response.status() == TOO_MANY_REQUESTS
            && response.contentType().startsWith("text/plain"));
  }
}
