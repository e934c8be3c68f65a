package io.binnacle.admission.webhook;

import io.binnacle.admission.Notation;
import io.binnacle.apimachinery.FakePluginContext;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.WebhookClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Stored configurations, and the webhooks that they name: each is found by its `url` and answers
/// what a test has it answer.
final class FakeWebhooks implements FakePluginContext, ObjectReader, WebhookClient {
  private final Map<String, Answer> answers = new HashMap<>();
  private Optional<Observer> observer = Optional.empty();

  /// The calls in their order, each as the `url`.
  final List<String> called = Collections.synchronizedList(new ArrayList<>());

  final List<ObjectValue> received = Collections.synchronizedList(new ArrayList<>());
  final List<Duration> timeouts = Collections.synchronizedList(new ArrayList<>());

  /// What `matchConditions` come to; each is asked by the text of its first expression.
  final Map<String, MatchConditions> conditions = new HashMap<>();

  KubernetesFeatures features = KubernetesRelease.DEFAULT.defaults();

  private Consumer<List<ObjectValue>> manifests = _ -> {};

  /// Answers a review.
  @FunctionalInterface
  interface Answer {
    /// @return the review that the webhook returns
    ObjectValue to(ObjectValue review) throws CallFailure;
  }

  /// Sets the response of the webhook at `url`, to which the uid is added.
  FakeWebhooks answer(String url, String response) {
    return answer(
        url,
        review ->
            review
                .without("request")
                .with(
                    "response",
                    Notation.object(response)
                        .with("uid", review.at("request", "uid").orElseThrow())));
  }

  FakeWebhooks answer(String url, Answer answer) {
    answers.put(url, answer);
    return this;
  }

  /// Returns an answer with a JSON patch.
  ///
  /// @param change the members to set, in braces; any other text is sent as it is
  static String patch(String change) {
    String patch = change;
    if (change.startsWith("{")) {
      ObjectValue members = Notation.object(change);
      patch =
          members.names().stream()
              .map(
                  name ->
                      "{\"value\": %s, \"op\": \"add\", \"path\": \"/%s\"}"
                          .formatted(JsonWriter.text(members.get(name).orElseThrow()), name))
              .collect(Collectors.joining(", ", "[", "]"));
    }
    String encoded = Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.UTF_8));
    return "{allowed: true, patchType: JSONPatch, patch: '" + encoded + "'}";
  }

  /// Stores a configuration.
  ///
  /// @param webhooks each with what differs from a webhook for all configmaps
  void store(String name, String... webhooks) {
    observer.orElseThrow().changed(new ObjectKey("", name), configuration(name, webhooks));
  }

  /// As [#store], for the only configuration in the directory of static manifests.
  void storeInFile(String name, String... webhooks) {
    manifests.accept(List.of(configuration(name, webhooks)));
  }

  private static ObjectValue configuration(String name, String... webhooks) {
    ObjectValue.Builder configuration =
        ObjectValue.builder().put("metadata", ObjectValue.of("name", Value.of(name)));
    List<Value> items = new ArrayList<>();
    for (String webhook : webhooks) {
      ObjectValue given = Notation.object(webhook);
      ObjectValue usual =
          Notation.object(
              "{name: "
                  + given.text("url").orElseThrow()
                  + ".example.com, admissionReviewVersions: [v1], sideEffects: None, "
                  + "rules: [{operations: ['*'], apiGroups: [''], apiVersions: [v1], "
                  + "resources: [configmaps]}]}");
      items.add(
          ObjectValue.builder()
              .putAll(usual)
              .putAll(given.without("url"))
              .put("clientConfig", ObjectValue.of("url", given.get("url").orElseThrow()))
              .build());
    }
    return configuration.put("webhooks", new ListValue(items)).build();
  }

  Observer observer() {
    return observer.orElseThrow();
  }

  @Override
  public ObjectValue call(ObjectValue clientConfig, ObjectValue review, Duration timeout)
      throws CallFailure {
    String url = clientConfig.text("url").orElseThrow();
    called.add(url);
    received.add(review);
    timeouts.add(timeout);
    return Optional.ofNullable(answers.get(url)).orElseThrow().to(review);
  }

  @Override
  public WebhookClient webhookClient(Optional<Path> kubeconfig) throws SpiException {
    if (kubeconfig.isPresent()) {
      throw SpiException.misconfigured(kubeconfig.get() + ": cannot be read");
    }
    return this;
  }

  @Override
  public MatchConditions matchConditions(ObjectValue webhook) {
    String expression =
        ((ObjectValue) webhook.items("matchConditions").getFirst())
            .text("expression")
            .orElseThrow();
    return Optional.ofNullable(conditions.get(expression)).orElseThrow();
  }

  @Override
  public KubernetesFeatures kubernetesFeatures() {
    return features;
  }

  @Override
  public void watchAdmissionManifests(
      Path directory, List<String> kinds, Consumer<List<ObjectValue>> listener) {
    manifests = listener;
  }

  @Override
  public ObjectReader objects() {
    return this;
  }

  @Override
  public Following followBeforeResponse(GroupVersionResource resource, Observer observer) {
    return follow(resource, observer);
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer follower) {
    observer = Optional.of(follower);
    return new Following() {
      @Override
      public boolean synced() {
        return true;
      }

      @Override
      public void close() {
        observer = Optional.empty();
      }
    };
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
    throw new UnsupportedOperationException();
  }
}
