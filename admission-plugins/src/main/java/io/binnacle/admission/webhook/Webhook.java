package io.binnacle.admission.webhook;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.kinds.admission.MatchRule;
import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// A webhook of a MutatingWebhookConfiguration or ValidatingWebhookConfiguration.
///
/// @param id a unique ID, since several webhooks may have the same name
/// @param configuration the name of the configuration
/// @param clientConfig the URL or Service of the webhook, with its CA
/// @param matchesEquivalents whether the rules also match requests to other versions and groups of
///   their resources (`matchPolicy`)
/// @param conditions the `matchConditions`; empty if there are none
/// @param failsOpen whether requests pass when the webhook cannot be called (`failurePolicy`)
/// @param supportsDryRun whether the webhook has no side effects in a dry run (`sideEffects`)
/// @param isReinvocable whether the webhook is called again when the object changes after its call
///   (`reinvocationPolicy`)
/// @param reviewVersions the versions of AdmissionReview that the webhook understands, the
///   preferred one first
record Webhook(
    String id,
    String configuration,
    String name,
    ObjectValue clientConfig,
    List<MatchRule> rules,
    boolean matchesEquivalents,
    LabelSelector namespaceSelector,
    LabelSelector objectSelector,
    Optional<MatchConditions> conditions,
    boolean failsOpen,
    boolean supportsDryRun,
    boolean isReinvocable,
    Duration timeout,
    List<String> reviewVersions) {
  private static final long DEFAULT_TIMEOUT_SECONDS = 10;

  /// Returns the webhooks of a configuration in their order.
  ///
  /// @param compiler compiles `matchConditions`
  static List<Webhook> of(
      ObjectValue configuration, Function<ObjectValue, MatchConditions> compiler) {
    String configurationName = configuration.text("metadata", "name").orElse("");
    List<Webhook> webhooks = new ArrayList<>();
    // The names of webhooks need not be distinct.
    Map<String, Integer> timesSeen = new HashMap<>();
    for (ObjectValue webhook : configuration.objects("webhooks")) {
      String name = webhook.text("name").orElse("");
      int seen = timesSeen.merge(name, 1, Integer::sum) - 1;
      String id = configurationName + "/" + name + "/" + seen;
      webhooks.add(of(webhook, id, configurationName, name, compiler));
    }
    return List.copyOf(webhooks);
  }

  private static Webhook of(
      ObjectValue webhook,
      String id,
      String configuration,
      String name,
      Function<ObjectValue, MatchConditions> compiler) {
    String sideEffects = webhook.text("sideEffects").orElse("");
    return new Webhook(
        id,
        configuration,
        name,
        webhook.object("clientConfig").orElse(ObjectValue.empty()),
        webhook.objects("rules").stream().map(MatchRule::of).toList(),
        webhook.hasTextAt("Equivalent", "matchPolicy"),
        selector(webhook, "namespaceSelector"),
        selector(webhook, "objectSelector"),
        webhook.items("matchConditions").isEmpty()
            ? Optional.empty()
            : Optional.of(new LazyMatchConditions(() -> compiler.apply(webhook))),
        webhook.hasTextAt("Ignore", "failurePolicy"),
        sideEffects.equals("None") || sideEffects.equals("NoneOnDryRun"),
        webhook.hasTextAt("IfNeeded", "reinvocationPolicy"),
        Duration.ofSeconds(webhook.integer("timeoutSeconds").orElse(DEFAULT_TIMEOUT_SECONDS)),
        webhook.texts("admissionReviewVersions"));
  }

  /// A selector that cannot be understood must not exempt every request from the webhook.
  static LabelSelector selector(ObjectValue webhook, String field) {
    LabelSelector selector = LabelSelector.of(webhook.object(field).orElse(ObjectValue.empty()));
    if (selector.selectsNothing()) {
      throw new IllegalArgumentException(field + " has an invalid label selector operator");
    }
    return selector;
  }
}
