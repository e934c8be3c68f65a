package io.binnacle.apis.token;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Validates the attestations of a TokenRequest, which only a token for an admission webhook can
/// have. Such tokens are an alpha feature that Binnacle does not issue, but upstream validates a
/// request before it checks the gate. Pure.
final class AttestationRules {
  private static final String API_GROUPS = "admissionReviewAPIGroups";

  private AttestationRules() {}

  /// Returns whether a request binds its token to a webhook configuration.
  static boolean isForWebhook(ValidatedField spec) {
    ValidatedField reference = spec.field("boundObjectRef");
    return spec.has(VersionChange.WEBHOOK_BOUND_TOKENS)
        && reference.field("apiVersion").is("admissionregistration.k8s.io/v1")
        && reference
            .field("kind")
            .isOneOf("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration");
  }

  /// Validates the `spec` of a request for which [#isForWebhook] is true.
  static void check(ValidatedField spec) {
    if (spec.field("audiences").size() != 1) {
      spec.field("audiences").reportInvalid("must be length 1 when bound to a webhook config");
    }
    ValidatedField attestations = spec.field("attestations");
    if (attestations.size() != 1) {
      attestations.reportInvalid(
          "webhook bound requests require exactly one " + API_GROUPS + " attestation");
      return;
    }
    String key = attestations.keys().getFirst();
    ValidatedField values = attestations.entry(key);
    if (!key.equals(API_GROUPS)) {
      values.withValue(Value.of(key)).requireOneOfStrings(List.of(API_GROUPS));
    } else if (values.size() != 1) {
      values.reportInvalid("must specify a single value");
    } else {
      checkGroup(values.items().getFirst());
    }
  }

  private static void checkGroup(ValidatedField group) {
    if (group.isEmpty()) {
      group.reportInvalidString("may not be an empty string");
    } else if (!group.is("*")) {
      for (String problem : NameRules.dnsSubdomain(group.text())) {
        group.reportInvalid("must specify a valid API Group: " + problem);
      }
    }
  }
}
