package io.binnacle.servertests.policy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.servertests.fuzz.FuzzedServer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A whole server in this JVM, which gets the requests of the tables.
final class PolicyApi implements AutoCloseable {
  private static final int NOT_FOUND = 404;

  private final FuzzedServer server;

  PolicyApi(Path directory) throws Exception {
    // The tables were recorded from this version.
    server = new FuzzedServer(KubernetesRelease.of("1.36"), directory);
  }

  /// What came back.
  ///
  /// @param warnings the texts in the `Warning` headers, sorted
  /// @param body the body; empty for paths that are not served
  record Answer(int code, List<String> warnings, ObjectValue body) {}

  /// Sends a request of a table.
  ///
  /// @param request the members `send`, `body`, `as` and `with`
  /// @param namespace stands for `$ns`
  Answer send(ObjectValue request, String namespace) {
    String[] line = fill(request.text("send").orElseThrow(), namespace).split("[ ?]", 3);
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("content-type", List.of("application/json"));
    headers.put("accept", List.of("application/json"));
    ObjectValue with = request.object("with").orElse(ObjectValue.empty());
    for (String name : with.names()) {
      headers.put(name.toLowerCase(Locale.ROOT), List.of(with.text(name).orElseThrow()));
    }
    request.text("as").ifPresent(user -> headers.put("impersonate-user", List.of(user)));
    byte[] body =
        request
            .get("body")
            .map(value -> fill(JsonWriter.text(value), namespace))
            .orElse("")
            .getBytes(StandardCharsets.UTF_8);
    Response response =
        server.handle(
            new RawRequest(
                line[0],
                line[1],
                line.length > 2 ? Query.parse(line[2]) : Query.none(),
                new Headers(headers),
                () -> body,
                InetAddress.getLoopbackAddress(),
                List.of()));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(((Response.Content) response).body().toArray());
    return new Answer(
        response.status(),
        response.headers().stream()
            .filter(header -> header.name().equalsIgnoreCase("warning"))
            .map(header -> textOf(header.value()))
            .sorted()
            .toList(),
        response.status() == NOT_FOUND && bytes.toString(StandardCharsets.UTF_8).startsWith("404")
            ? ObjectValue.empty()
            : JsonReader.readStored(bytes.toByteArray()));
  }

  private static String textOf(String warning) {
    return warning.substring(warning.indexOf('"') + 1, warning.lastIndexOf('"'));
  }

  static String fill(String text, String namespace) {
    return text.replace("$ns", namespace);
  }

  /// Sends requests that have to succeed.
  void prepare(List<Value> requests, String namespace) {
    for (Value request : requests) {
      Answer answer = send((ObjectValue) request, namespace);
      if (answer.code() >= 300) {
        throw new AssertionError(request + ": " + answer.body().text("message").orElse(""));
      }
    }
  }

  static ObjectValue request(String line, Value body) {
    return ObjectValue.builder().put("send", new TextValue(line)).put("body", body).build();
  }

  @Override
  public void close() {
    server.close();
  }
}
