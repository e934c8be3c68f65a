package io.binnacle.admission.webhook;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.kinds.admission.MatchRule;
import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.admissionregistration.v1.MutatingWebhook;
import io.binnacle.views.admissionregistration.v1.MutatingWebhookConfiguration;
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
  private static final int DEFAULT_TIMEOUT_SECONDS = 10;

  /// Returns the webhooks of a configuration in their order.
  ///
  /// @param compiler compiles `matchConditions`
  static List<Webhook> of(
      ObjectValue configuration, Function<ObjectValue, MatchConditions> compiler) {
    return of("", configuration, compiler);
  }

  /// As [#of], for a configuration from a file. The API may have one with the same name.
  static List<Webhook> ofStatic(
      ObjectValue configuration, Function<ObjectValue, MatchConditions> compiler) {
    return of("manifest/", configuration, compiler);
  }

  private static List<Webhook> of(
      String idPrefix, ObjectValue configuration, Function<ObjectValue, MatchConditions> compiler) {
    // A mutating webhook has all the fields of a validating one.
    var view = MutatingWebhookConfiguration.of(configuration);
    String configurationName = view.name();
    List<Webhook> webhooks = new ArrayList<>();
    // The names of webhooks need not be distinct.
    Map<String, Integer> timesSeen = new HashMap<>();
    for (MutatingWebhook webhook : view.webhooks()) {
      String name = webhook.name();
      int seen = timesSeen.merge(name, 1, Integer::sum) - 1;
      String id = idPrefix + configurationName + "/" + name + "/" + seen;
      webhooks.add(of(webhook, id, configurationName, name, compiler));
    }
    return List.copyOf(webhooks);
  }

  private static Webhook of(
      MutatingWebhook webhook,
      String id,
      String configuration,
      String name,
      Function<ObjectValue, MatchConditions> compiler) {
    String sideEffects = webhook.sideEffects().orElse("");
    return new Webhook(
        id,
        configuration,
        name,
        webhook.clientConfig().json(),
        webhook.rules().stream().map(rule -> MatchRule.of(rule.json())).toList(),
        webhook.matchPolicy().orElse("").equals("Equivalent"),
        selector(webhook.json(), "namespaceSelector"),
        selector(webhook.json(), "objectSelector"),
        webhook.matchConditions().isEmpty()
            ? Optional.empty()
            : Optional.of(new LazyMatchConditions(() -> compiler.apply(webhook.json()))),
        webhook.failurePolicy().orElse("").equals("Ignore"),
        sideEffects.equals("None") || sideEffects.equals("NoneOnDryRun"),
        webhook.reinvocationPolicy().orElse("").equals("IfNeeded"),
        Duration.ofSeconds(webhook.timeoutSeconds().orElse(DEFAULT_TIMEOUT_SECONDS)),
        List.copyOf(webhook.admissionReviewVersions()));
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
