package io.binnacle.controllers.scheduler;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// An extender on the loopback interface that sends the responses that a test sets.
final class FakeExtender implements AutoCloseable {
  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private final Map<String, ObjectValue> requests = new ConcurrentHashMap<>();
  private final HttpServer server;

  FakeExtender() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String verb = exchange.getRequestURI().getPath().substring(1);
      requests.put(verb, JsonReader.readStored(exchange.getRequestBody().readAllBytes()));
      String response = responses.get(verb);
      exchange.sendResponseHeaders(response == null ? 500 : 200, 0);
      exchange
          .getResponseBody()
          .write(Objects.toString(response, "").getBytes(StandardCharsets.UTF_8));
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /// Sets the response to a verb. Verbs without one get the status 500.
  ///
  /// @param json with single instead of double quotes
  void respond(String verb, String json) {
    responses.put(verb, json.replace('\'', '"'));
  }

  Optional<ObjectValue> lastRequest(String verb) {
    return Optional.ofNullable(requests.get(verb));
  }

  void reset() {
    responses.clear();
    requests.clear();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
