package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.binnacle.compatibility.JsonHttpsServer;
import io.binnacle.testing.Polling;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/// Three admission webhooks for all requests: one that only asks to be called again if the object
/// changes, one that changes it, and a validating one. Thread-safe.
final class Webhooks implements AutoCloseable {
  private static final String CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/";

  private final JsonHttpsServer server;
  private final Map<String, Running> runningByUser = new ConcurrentHashMap<>();
  private final Set<List<String>> reserved = ConcurrentHashMap.newKeySet();

  private record Running(Step step, Queue<JsonElement> reviews) {}

  /// What a request returned, and the reviews that it caused.
  record Reviewed<T>(T result, List<JsonElement> reviews) {}

  /// Registers the webhooks, and waits until they are called.
  Webhooks(Path folder, ApiClient client) throws Exception {
    server = new JsonHttpsServer(folder, "ip:127.0.0.1", this::respond);
    JsonObject reinvoked = webhook("reinvoked");
    reinvoked.addProperty("reinvocationPolicy", "IfNeeded");
    register(client, "Mutating", List.of(reinvoked, webhook("mutating")));
    register(client, "Validating", List.of(webhook("validating")));
    Step probe =
        Step.of("POST", "/api/v1/namespaces?dryRun=All", Json.parse("{metadata: {name: probe}}"));
    Polling.eventually(
        "calls of the webhooks",
        () -> during(client.user(), probe, () -> client.send(probe)).reviews().size() == 3);
  }

  private JsonObject webhook(String name) {
    JsonElement all =
        Json.parse("{operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*']}");
    String url = "https://127.0.0.1:" + server.port() + "/" + name;
    return Json.object(
        "name",
        name + ".example.com",
        "clientConfig",
        Json.object("url", url, "caBundle", server.caBundle()),
        "rules",
        List.of(all),
        "sideEffects",
        "None",
        "timeoutSeconds",
        30,
        "admissionReviewVersions",
        List.of("v1"));
  }

  private static void register(ApiClient client, String type, List<JsonElement> webhooks) {
    String kind = type + "WebhookConfiguration";
    JsonElement configuration =
        Json.object(
            "apiVersion",
            "admissionregistration.k8s.io/v1",
            "kind",
            kind,
            "metadata",
            Json.object("name", "differential"),
            "webhooks",
            webhooks);
    String path = CONFIGURATIONS + kind.toLowerCase(Locale.ROOT) + "s/differential";
    client.require(
        Step.patch(path, "apply-patch+yaml", configuration).withParameter("fieldManager=test"));
  }

  /// Sends a user's request while the webhooks treat it as the step says.
  <T> Reviewed<T> during(String user, Step step, Supplier<T> request) {
    Running running = new Running(step, new ConcurrentLinkedQueue<>());
    runningByUser.put(user, running);
    try {
      T result = request.get();
      return new Reviewed<>(result, List.copyOf(running.reviews()));
    } finally {
      runningByUser.remove(user);
    }
  }

  /// Keeps the server's own controllers from writing an object, which they would do at any time.
  void reserve(String resource, String name) {
    reserved.add(List.of(resource, name));
  }

  void release(String resource, String name) {
    reserved.remove(List.of(resource, name));
  }

  private String respond(String path, String body) {
    JsonObject review = Json.parse(body).getAsJsonObject();
    JsonObject request = review.remove("request").getAsJsonObject();
    JsonObject response = Json.object("uid", request.remove("uid"), "allowed", true);
    String user = Json.text(request, "userInfo", "username");
    Running running = runningByUser.get(user);
    if (running != null) {
      running.reviews().add(Json.object("webhook", path.substring(1), "request", request));
      decide(path, running.step(), request.get("object"), response);
    } else if (user.startsWith("system:")) {
      List<String> object =
          List.of(Json.text(request, "resource", "resource"), Json.text(request, "name"));
      response.addProperty("allowed", !reserved.contains(object));
    }
    review.add("response", response);
    return review.toString();
  }

  private static void decide(String path, Step step, JsonElement object, JsonObject response) {
    if (path.equals("/validating") && step.denied()) {
      response.addProperty("allowed", false);
      response.add("warnings", Json.of(List.of("about to deny")));
    }
    for (Edit mutation : step.mutations()) {
      if (path.equals("/mutating") && mutation.fits(object)) {
        byte[] patch = mutation.asJsonPatch(object).toString().getBytes(StandardCharsets.UTF_8);
        response.addProperty("patchType", "JSONPatch");
        response.addProperty("patch", Base64.getEncoder().encodeToString(patch));
      }
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
