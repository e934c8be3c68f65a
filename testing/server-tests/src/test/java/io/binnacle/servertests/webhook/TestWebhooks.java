package io.binnacle.servertests.webhook;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.Pki;
import io.binnacle.tls.ServingCertificates;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Webhooks on 127.0.0.1, each with a path of its own, which answer what a test has them answer.
final class TestWebhooks implements AutoCloseable {
  private static final String NAMESPACE_OF_HOOKS = "default";

  /// Answers an AdmissionReview.
  @FunctionalInterface
  interface Answer {
    Response to(ObjectValue review);
  }

  private final Map<String, Queue<ObjectValue>> received = new ConcurrentHashMap<>();
  private final Map<String, Headers> lastHeaders = new ConcurrentHashMap<>();
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final HttpServer server;
  private final String caBundle;

  /// @param clock tells when the webhooks' certificate was made, which is good for a year
  TestWebhooks(Path directory, Clock clock) throws Exception {
    Pki pki =
        Pki.open(directory, List.of("127.0.0.1", "hooks." + NAMESPACE_OF_HOOKS + ".svc"), clock);
    server =
        HttpServer.start(
            new HttpSettings(
                "127.0.0.1",
                0,
                ServingCertificates.of(pki.readServing()),
                () -> List.of(pki.clientCa()),
                HttpSettings.LARGEST_BODY,
                HttpTimeouts.defaults()),
            this::answer);
    caBundle =
        Base64.getEncoder().encodeToString(pki.clientCaPem().getBytes(StandardCharsets.US_ASCII));
  }

  private Response answer(RawRequest request) {
    String name = request.path().substring(1);
    ObjectValue review = JsonReader.readStored(request.body().read());
    received.computeIfAbsent(name, _ -> new ConcurrentLinkedQueue<>()).add(review);
    lastHeaders.put(name, request.headers());
    return Optional.ofNullable(answers.get(name)).orElseThrow().to(review);
  }

  /// Returns the reviews that a webhook has received.
  List<ObjectValue> received(String name) {
    return List.copyOf(received.getOrDefault(name, new ConcurrentLinkedQueue<>()));
  }

  /// Returns the headers of a webhook's last call.
  Headers lastHeaders(String name) {
    return lastHeaders.getOrDefault(name, Headers.none());
  }

  static Response json(int status, String text) {
    return new Response.Content(status, "application/json", text.getBytes(StandardCharsets.UTF_8));
  }

  /// Answers with a response in JSON, to which the uid is added.
  static Answer response(String response) {
    ObjectValue given = JsonReader.readStored(response.getBytes(StandardCharsets.UTF_8));
    return review -> {
      Value uid = review.at("request", "uid").orElseThrow();
      ObjectValue complete = given.has("uid") ? given : given.with("uid", uid);
      return json(200, JsonWriter.text(review.without("request").with("response", complete)));
    };
  }

  /// Answers with a JSON patch.
  static Answer patch(String operations) {
    String patch = Base64.getEncoder().encodeToString(operations.getBytes(StandardCharsets.UTF_8));
    return response(
        "{\"allowed\": true, \"patchType\": \"JSONPatch\", \"patch\": \"" + patch + "\"}");
  }

  /// Returns a webhook that is somewhere else.
  ///
  /// @param clientConfig in JSON
  static ObjectValue at(String clientConfig, ObjectValue webhook) {
    return webhook.with(
        "clientConfig", JsonReader.readStored(clientConfig.getBytes(StandardCharsets.UTF_8)));
  }

  int port() {
    return server.address().getPort();
  }

  String caBundle() {
    return caBundle;
  }

  /// Returns a webhook for all writes of ConfigMaps, as it stands in a configuration.
  ///
  /// @param changes what differs, in JSON
  ObjectValue webhook(String name, Answer answer, String changes) {
    answers.put(name, answer);
    ObjectValue rule =
        ObjectValue.builder()
            .put("operations", ListValue.of(Value.of("*")))
            .put("apiGroups", ListValue.of(Value.of("")))
            .put("apiVersions", ListValue.of(Value.of("v1")))
            .put("resources", ListValue.of(Value.of("configmaps")))
            .build();
    return ObjectValue.builder()
        .put("name", name + ".example.com")
        .put(
            "clientConfig",
            ObjectValue.of("url", Value.of("https://127.0.0.1:" + port() + "/" + name))
                .with("caBundle", Value.of(caBundle)))
        .put("rules", ListValue.of(rule))
        .put("sideEffects", "None")
        .put("admissionReviewVersions", ListValue.of(Value.of("v1")))
        .putAll(JsonReader.readStored(changes.getBytes(StandardCharsets.UTF_8)))
        .build();
  }

  @Override
  public void close() {
    server.close();
  }
}
