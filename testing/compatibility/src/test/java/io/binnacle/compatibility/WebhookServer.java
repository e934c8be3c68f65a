package io.binnacle.compatibility;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Admission webhooks on 127.0.0.1 that answer as a test has them answer.
final class WebhookServer implements AutoCloseable {
  private static final Gson JSON = new Gson();
  private static final TypeToken<Map<String, Object>> OBJECT = new TypeToken<>() {};

  private final Queue<Review> received = new ConcurrentLinkedQueue<>();
  private final JsonHttpsServer server;
  private final Answer answer;

  /// What a webhook was asked.
  ///
  /// @param path the path of the webhook
  /// @param request the member `request` of the AdmissionReview
  record Review(String path, Map<String, Object> request) {
    /// What lies at a path of names with dots between, as text; an empty one where there is
    /// nothing.
    String text(String at) {
      return Values.at(request, at).map(String::valueOf).orElse("");
    }

    Map<String, Object> labels() {
      return Values.map(Values.at(request, "object.metadata.labels").orElse(Map.of()));
    }

    boolean dryRun() {
      return text("dryRun").equals("true");
    }

    /// The webhook, the operation, the resource and the name.
    @Override
    public String toString() {
      String subresource = text("subResource");
      return String.join(
          " ",
          path,
          text("operation"),
          text("resource.resource") + (subresource.isEmpty() ? "" : "/" + subresource),
          text("name"));
    }
  }

  /// Makes the member `response` of an AdmissionReview, but for the uid.
  @FunctionalInterface
  interface Answer {
    Map<String, Object> to(Review review);
  }

  static Map<String, Object> allowed() {
    return Map.of("allowed", true);
  }

  static Map<String, Object> refused(String message) {
    return Map.of("allowed", false, "status", Map.of("message", message));
  }

  /// Adds a value to the object.
  ///
  /// @param pointer where, as a JSON pointer
  static Map<String, Object> adding(String pointer, String value) {
    String patch = JSON.toJson(List.of(Map.of("op", "add", "path", pointer, "value", value)));
    return Map.of(
        "allowed",
        true,
        "patchType",
        "JSONPatch",
        "patch",
        Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.UTF_8)));
  }

  /// @param folder for the certificate
  /// @param host whose certificate it is
  WebhookServer(Path folder, String host, Answer answer) throws Exception {
    this.answer = answer;
    server = new JsonHttpsServer(folder, "dns:" + host, this::answer);
  }

  private String answer(String path, String body) {
    Map<String, Object> asked = JSON.fromJson(body, OBJECT);
    Review review = new Review(path, Values.map(asked.get("request")));
    received.add(review);
    Map<String, Object> response = new LinkedHashMap<>(answer.to(review));
    response.put("uid", review.text("uid"));
    Map<String, Object> answered = new LinkedHashMap<>(asked);
    answered.remove("request");
    answered.put("response", response);
    return JSON.toJson(answered);
  }

  /// What the webhooks were asked, in that order.
  List<Review> received() {
    return List.copyOf(received);
  }

  int port() {
    return server.port();
  }

  /// The authority of the certificate as webhook configurations have it.
  String caBundle() {
    return server.caBundle();
  }

  @Override
  public void close() {
    server.close();
  }
}
