package io.binnacle.servertests.admission;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A webhook that judges images by their names, as the one in
/// `testing/compatibility/admission/record.py` does.
final class FakeImagePolicy implements AutoCloseable {
  private final HttpServer server;

  FakeImagePolicy() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", FakeImagePolicy::answer);
    server.start();
  }

  /// Writes a kubeconfig file that names the webhook.
  Path writeKubeconfig(Path folder) throws IOException {
    return Files.writeString(
        folder.resolve("webhook.yaml"),
        """
        clusters: [{name: a, cluster: {server: 'http://127.0.0.1:%d'}}]
        users: [{name: a, user: {}}]
        contexts: [{name: a, context: {cluster: a, user: a}}]
        current-context: a
        """
            .formatted(server.getAddress().getPort()));
  }

  private static void answer(HttpExchange exchange) throws IOException {
    ObjectValue review;
    try (exchange) {
      review = (ObjectValue) JsonReader.read(exchange.getRequestBody().readAllBytes());
      List<String> images = new ArrayList<>();
      for (Value container : review.items("spec", "containers")) {
        images.add(((ObjectValue) container).text("image").orElseThrow());
      }
      byte[] body =
          JsonWriter.text(review.with("status", judge(review, images)))
              .getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(
          images.getFirst().startsWith("missing") ? 404 : 200, body.length);
      exchange.getResponseBody().write(body);
    } catch (MalformedException e) {
      throw new IOException(e);
    }
  }

  private static ObjectValue judge(ObjectValue review, List<String> images) {
    if (images.stream().anyMatch(image -> image.startsWith("denied"))) {
      return denied("this image is denied");
    }
    if (images.getFirst().startsWith("silent")) {
      return ObjectValue.of("allowed", Value.of(false));
    }
    if (images.getFirst().startsWith("echo")) {
      List<String> told = new ArrayList<>();
      told.add(review.text("apiVersion").orElse(""));
      told.add(review.text("kind").orElse(""));
      told.add(review.text("spec", "namespace").orElse(""));
      told.addAll(images);
      ObjectValue annotations = review.object("spec", "annotations").orElse(ObjectValue.empty());
      for (String name : annotations.names()) {
        told.add(name + "=" + annotations.text(name).orElseThrow());
      }
      return denied(String.join(" ", told));
    }
    return ObjectValue.of("allowed", Value.of(true));
  }

  private static ObjectValue denied(String reason) {
    return ObjectValue.of("allowed", Value.of(false)).with("reason", Value.of(reason));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
