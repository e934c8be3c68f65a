package io.binnacle.server.health;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.health.HealthEndpoint;
import io.binnacle.kernel.health.HealthReporter;
import io.binnacle.kernel.metrics.HealthcheckMetrics;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.request.PathHandler;
import java.util.Optional;
import java.util.stream.Stream;

/// Answers requests for health checks and metrics. Thread-safe.
public final class HealthAndMetricsHandler implements PathHandler {
  private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final HealthReporter health;
  private final Metrics metrics;
  private final HealthcheckMetrics sliMetrics;

  public HealthAndMetricsHandler(
      HealthReporter health, Metrics metrics, HealthcheckMetrics sliMetrics) {
    this.health = health;
    this.metrics = metrics;
    this.sliMetrics = sliMetrics;
  }

  @Override
  public Optional<Response> answer(RawRequest request) {
    String path = request.path();
    if (path.equals("/metrics")) {
      return Optional.of(new Response.Content(200, METRICS_TYPE, metrics.scrape()));
    }
    if (path.equals("/metrics/slis")) {
      return Optional.of(new Response.Content(200, METRICS_TYPE, sliMetrics.scrape()));
    }
    if (path.isEmpty()) {
      return Optional.empty();
    }
    int slash = path.indexOf('/', 1);
    String endpoint = slash < 0 ? path.substring(1) : path.substring(1, slash);
    String check = slash < 0 ? "" : path.substring(slash + 1);
    if (path.endsWith("/")) {
      return Optional.empty();
    }
    return Stream.of(HealthEndpoint.values())
        .filter(healthEndpoint -> healthEndpoint.segment().equals(endpoint))
        .findFirst()
        .flatMap(healthEndpoint -> health.answer(healthEndpoint, check, request.query()));
  }
}
