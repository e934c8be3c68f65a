package io.binnacle.servertests.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FailureSource;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.servertests.fuzz.FuzzedServer;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// A whole server in this JVM that calls webhooks.
final class WebhookedServer implements AutoCloseable {
  static final String CONFIGMAPS = "/api/v1/namespaces/default/configmaps";
  private static final String CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final String MARKER =
      "{\"rules\": [{\"operations\": [\"CREATE\"], \"apiGroups\": [\"\"], \"apiVersions\":"
          + " [\"v1\"], \"resources\": [\"secrets\"]}], \"objectSelector\": {\"matchLabels\":"
          + " {\"marker\": \"";
  private static final String END = "\"}}}";

  private final FuzzedServer server;
  private final TestWebhooks webhooks;
  private final AtomicInteger configurations = new AtomicInteger();

  WebhookedServer(Path directory, TestWebhooks webhooks) throws Exception {
    this.webhooks = webhooks;
    server =
        new FuzzedServer(directory, "mutating-admission-webhook", "validating-admission-webhook");
  }

  /// What came back.
  record Answer(int code, ObjectValue body, List<String> warnings, FailureSource source) {
    String message() {
      return body.text("message").orElse("");
    }
  }

  Answer send(String method, String path, String type, String body) {
    return send(method, path, Map.of("content-type", type), body);
  }

  Answer send(String method, String path, Map<String, String> headers, String body) {
    Map<String, List<String>> all = new HashMap<>(Map.of("accept", List.of("application/json")));
    headers.forEach((name, value) -> all.put(name, List.of(value)));
    int query = path.indexOf('?');
    Response response =
        server.handle(
            new RawRequest(
                method,
                query < 0 ? path : path.substring(0, query),
                query < 0 ? Query.none() : Query.parse(path.substring(query + 1)),
                new Headers(all),
                () -> body.getBytes(StandardCharsets.UTF_8),
                InetAddress.getLoopbackAddress(),
                List.of()));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(((Response.Content) response).body().toArray());
    return new Answer(
        response.status(),
        JsonReader.readStored(bytes.toByteArray()),
        response.headers().stream()
            .filter(header -> header.name().equals("Warning"))
            .map(header -> header.value())
            .toList(),
        ((Response.Content) response).failureSource());
  }

  Answer create(String path, String object) {
    return send("POST", path, "application/json", object);
  }

  Answer createConfigMap(String name) {
    return create(
        CONFIGMAPS, "{\"metadata\": {\"name\": \"" + name + "\"}, \"data\": {\"a\": \"1\"}}");
  }

  Answer merge(String path, String patch) {
    return send("PATCH", path, "application/merge-patch+json", patch);
  }

  Answer delete(String path) {
    return send("DELETE", path, "application/json", "");
  }

  /// Stores a configuration and waits until it is in force.
  ///
  /// @param kind `mutating` or `validating`
  /// @return the path of the configuration
  String configure(String kind, ObjectValue... items) throws InterruptedException {
    String name = "c" + configurations.incrementAndGet();
    String path = CONFIGURATIONS + kind + "webhookconfigurations";
    List<Value> all = new ArrayList<>(List.of(items));
    all.add(
        webhooks.webhook(name, TestWebhooks.response("{\"allowed\": false}"), MARKER + name + END));
    ObjectValue configuration =
        ObjectValue.of("metadata", ObjectValue.of("name", Value.of(name)))
            .with("webhooks", new ListValue(all));
    Answer answer = create(path, JsonWriter.text(configuration));
    assertThat(answer.code()).as(answer.message()).isEqualTo(201);
    awaitMarker(name, 400);
    return path + "/" + name;
  }

  /// Deletes a configuration and waits until it is no longer in force.
  void remove(String configuration) throws InterruptedException {
    assertThat(delete(configuration).code()).isEqualTo(200);
    awaitMarker(configuration.substring(configuration.lastIndexOf('/') + 1), 201);
  }

  /// Waits until the last webhook of a configuration refuses what only it is for, or no longer
  /// does.
  private void awaitMarker(String name, int code) throws InterruptedException {
    String secret = "{\"metadata\": {\"name\": \"m\", \"labels\": {\"marker\": \"" + name + "\"}}}";
    Deadline deadline = Deadline.after(PATIENCE);
    while (create("/api/v1/namespaces/default/secrets?dryRun=All", secret).code() != code) {
      assertThat(deadline.passed()).as("the configuration has no effect").isFalse();
      Thread.sleep(5);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
