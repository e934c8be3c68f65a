package io.binnacle.apis.admissionregistration;

import static io.binnacle.apimachinery.features.FeatureGate.EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kinds.admission.ReviewResources;
import java.util.LinkedHashSet;
import java.util.Set;

/// The warnings about webhook configurations.
final class WebhookWarnings {
  static final KindWarnings ALL = KindWarnings.onCreateAndUpdate(WebhookWarnings::warn);

  private WebhookWarnings() {}

  private static void warn(ValidatedField configuration, WarningList warnings) {
    StaticNames.warn(configuration, warnings);
    if (configuration.isEnabled(EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES)) {
      for (ValidatedField webhook : configuration.field("webhooks").items()) {
        webhook.field("rules").items().forEach(rule -> warnOfReviews(rule, warnings));
      }
    }
  }

  /// A rule with a wildcard is not meant for reviews in particular.
  private static void warnOfReviews(ValidatedField rule, WarningList warnings) {
    Set<String> groups = new LinkedHashSet<>(rule.field("apiGroups").texts());
    Set<String> resources = new LinkedHashSet<>(rule.field("resources").texts());
    if (groups.contains("*") || resources.contains("*")) {
      return;
    }
    // Without this, a large rule would cost the product of its two lists.
    groups.retainAll(ReviewResources.groups());
    for (String group : groups) {
      for (String resource : resources) {
        if (ReviewResources.contains(group, resource)) {
          warnings.add(
              "%s: %s.%s is excluded from admission webhooks; this rule will have no effect"
                  .formatted(rule.path(), resource, group));
        }
      }
    }
  }
}
