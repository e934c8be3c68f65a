package io.binnacle.dashboard.server;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.controllermanager.WorkQueueMetrics;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginProblem;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// Handles `/binnacle/controllers` and `/binnacle/plugins`. Thread-safe.
public final class ComponentsHandler {
  private final WorkQueueMetrics queues;
  private final PluginRegistry plugins;

  public ComponentsHandler(WorkQueueMetrics queues, PluginRegistry plugins) {
    this.queues = queues;
    this.plugins = plugins;
  }

  public PathHandler routes() {
    return new Router(
        Route.get("/binnacle/controllers", _ -> Response.json(controllers())),
        Route.get("/binnacle/plugins", _ -> Response.json(plugins())));
  }

  private ObjectValue controllers() {
    return ObjectValue.of(
        "controllers",
        new ListValue(queues.summaries().stream().<Value>map(ComponentsHandler::toJson).toList()));
  }

  private static ObjectValue toJson(WorkQueueMetrics.QueueSummary queue) {
    return ObjectValue.builder()
        .put("name", queue.name())
        .put("depth", queue.state().depth())
        .put("failing", queue.state().failing())
        .put("longestRunningSeconds", NumberValue.of(queue.state().longestSeconds()))
        .put("adds", queue.additions())
        .put("retries", queue.retries())
        .build();
  }

  private ObjectValue plugins() {
    return ObjectValue.builder()
        .put(
            "plugins",
            new ListValue(
                plugins.plugins().stream().<Value>map(ComponentsHandler::toJson).toList()))
        .put(
            "problems",
            TextLists.of(plugins.problems().stream().map(PluginProblem::toString).toList()))
        .build();
  }

  private static ObjectValue toJson(LoadedPlugin plugin) {
    return ObjectValue.builder()
        .put("name", plugin.name())
        .put("version", plugin.version())
        .put("source", plugin.source())
        .put(
            "extensions",
            TextLists.of(
                plugin.extensions().stream()
                    .map(extension -> extension.point() + "/" + extension.name())
                    .toList()))
        .build();
  }
}
