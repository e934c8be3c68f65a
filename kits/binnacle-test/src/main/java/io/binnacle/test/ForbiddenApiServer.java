package io.binnacle.test;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.binnacle.embedded.ControlPlaneException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/// A loopback server that rejects every request with an explanation. A closed port would explain
/// nothing, and fabric8 would retry it for more than a minute.
final class ForbiddenApiServer implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final int FORBIDDEN = 403;
  private static final String STATUS =
      """
      {"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "Forbidden", \
      "code": 403, "message": "@BinnacleTest blocked this request because the client uses the \
      default configuration, which could point to a real cluster. Use the KubernetesClient \
      parameter of the test, or set @BinnacleTest(guardDefaultClient = false); for \
      ControlPlane.start, set -Dbinnacle.test.guardDefaultClient=false"}
      """;

  private final HttpServer server;

  ForbiddenApiServer() {
    try {
      server =
          HttpServer.create(
              new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
    } catch (IOException e) {
      throw new ControlPlaneException("cannot listen on " + HOST + ": " + e, e);
    }
    server.createContext("/", ForbiddenApiServer::reject);
    server.start();
  }

  private static void reject(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
      byte[] status = STATUS.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(FORBIDDEN, status.length);
      exchange.getResponseBody().write(status);
    }
  }

  String url() {
    return "http://" + HOST + ":" + server.getAddress().getPort();
  }

  String kubeconfig() {
    return """
        apiVersion: v1
        kind: Config
        current-context: binnacle-test
        contexts: [{name: binnacle-test, context: {cluster: binnacle-test, namespace: default}}]
        clusters: [{name: binnacle-test, cluster: {server: "%s"}}]
        """
        .formatted(url());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
