package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The built jar with an extender that filters, scores and binds.
@Tag(Tier.LONG)
@Tag(Suite.DOCS)
class SchedulerExtenderIT {
  private static final String PODS = "/api/v1/namespaces/default/pods";

  @TempDir Path folder;

  @Test
  void anExtenderChoosesTheNodeAndBindsThePod() throws Exception {
    Queue<String> bindings = new ConcurrentLinkedQueue<>();
    HttpServer extender =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    respond(extender, "/filter", _ -> {}, "{\"NodeNames\":[\"a\",\"b\"]}");
    respond(
        extender,
        "/prioritize",
        _ -> {},
        "[{\"Host\":\"b\",\"Score\":5},{\"Host\":\"c\",\"Score\":10}]");
    respond(extender, "/bind", bindings::add, "{}");
    extender.start();
    configure(extender.getAddress().getPort());
    try (JarProcess server =
            JarProcess.ready(folder, "--ephemeral", "--scheduler", "--config", "binnacle.yaml");
        AdminClient admin = server.admin()) {
      for (String node : List.of("a", "b", "c")) {
        admin.post(
            "/api/v1/nodes",
            """
            {"metadata":{"name":"%s"},"status":{"allocatable":{"pods":"10"}}}
            """
                .formatted(node));
      }
      admin.post(
          PODS,
          """
          {"metadata":{"name":"web"},"spec":{"tolerations":[{"operator":"Exists"}],
           "containers":[{"name":"main","image":"web"}]}}
          """);

      eventually(() -> !bindings.isEmpty());
      assertThat(bindings.element()).contains("\"PodName\":\"web\"", "\"Node\":\"b\"");
      assertThat(admin.get(PODS + "/web").body()).doesNotContain("\"nodeName\"");
    } finally {
      extender.stop(0);
    }
  }

  private void configure(int port) throws IOException {
    Files.writeString(
        folder.resolve("binnacle.yaml"), "controllers: {scheduler: {config: scheduler.yaml}}");
    Files.writeString(
        folder.resolve("scheduler.yaml"),
        """
        apiVersion: kubescheduler.config.k8s.io/v1
        kind: KubeSchedulerConfiguration
        extenders:
        - {urlPrefix: "http://127.0.0.1:%s", filterVerb: filter, prioritizeVerb: prioritize,
           bindVerb: bind, weight: 1, nodeCacheCapable: true, httpTimeout: 1m}
        """
            .formatted(port));
  }

  private static void respond(
      HttpServer server, String path, Consumer<String> requests, String response) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            requests.accept(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(response.getBytes(StandardCharsets.UTF_8));
          }
        });
  }
}
