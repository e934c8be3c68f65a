package io.binnacle.server.health;

import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.health.HealthCheck;
import io.binnacle.kernel.health.HealthEndpoint;
import io.binnacle.kernel.health.HealthReporter;
import io.binnacle.kernel.metrics.HealthcheckMetrics;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.request.PathHandler;
import java.util.ArrayList;
import java.util.List;

/// Answers requests for health checks and metrics. Thread-safe.
public final class HealthAndMetricsRoutes {
  private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private HealthAndMetricsRoutes() {}

  /// As in kube-apiserver, these paths accept every method.
  public static PathHandler routes(
      HealthReporter health, Metrics metrics, HealthcheckMetrics sliMetrics) {
    List<Route> routes = new ArrayList<>();
    routes.add(
        Route.any("/metrics", _ -> new Response.Content(200, METRICS_TYPE, metrics.scrape())));
    routes.add(
        Route.any(
            "/metrics/slis", _ -> new Response.Content(200, METRICS_TYPE, sliMetrics.scrape())));
    for (HealthEndpoint endpoint : HealthEndpoint.values()) {
      String path = "/" + endpoint.segment();
      routes.add(healthRoute(path, health, endpoint, ""));
      for (HealthCheck check : health.checks(endpoint)) {
        routes.add(healthRoute(path + "/" + check.name(), health, endpoint, check.name()));
      }
    }
    return new Router(routes);
  }

  private static Route healthRoute(
      String path, HealthReporter health, HealthEndpoint endpoint, String check) {
    return Route.any(
        path, call -> health.answer(endpoint, check, call.request().query()).orElseThrow());
  }
}
