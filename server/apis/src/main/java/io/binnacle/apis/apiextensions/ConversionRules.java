package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.admissionregistration.ReviewVersionRules;
import io.binnacle.apis.admissionregistration.WebhookClientRules;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.x509.CaBundleCheck;
import java.util.List;
import java.util.Optional;

/// Validates `spec.conversion` of a CustomResourceDefinition.
///
/// @param allowUnsupportedReviews whether `conversionReviewVersions` may contain no version that
///   the server supports
/// @param allowInvalidBundle whether an invalid `caBundle` is accepted: always until the CRD is
///   established, then only if the stored one is invalid too
record ConversionRules(boolean allowUnsupportedReviews, boolean allowInvalidBundle) {

  /// The rules for a new CRD.
  static ConversionRules forCreate() {
    return new ConversionRules(
        /* allowUnsupportedReviews= */ false, /* allowInvalidBundle= */ true);
  }

  /// The rules for a changed CRD, without those that the stored CRD already breaks.
  ///
  /// @param old the stored CRD in the internal version
  static ConversionRules forUpdate(ObjectValue old) {
    ValidatedField conversion = ValidatedField.ignoringErrors(old).field("spec", "conversion");
    ValidatedField reviews = conversion.field("conversionReviewVersions");
    boolean allowUnsupportedReviews =
        reviews.size() > 0 && !ReviewVersionRules.hasSupportedVersion(reviews);
    boolean allowInvalidBundle =
        !InternalCrd.conditionIsTrue(old, "Established")
            || bundleError(conversion.field("webhookClientConfig", "caBundle")).isPresent();
    return new ConversionRules(allowUnsupportedReviews, allowInvalidBundle);
  }

  private static Optional<String> bundleError(ValidatedField bundle) {
    return bundle.isEmpty() ? Optional.empty() : CaBundleCheck.error(bundle.text());
  }

  void check(ValidatedField conversion) {
    if (!conversion.isPresent()) {
      return;
    }
    ValidatedField strategy = conversion.field("strategy");
    if (strategy.requireNonEmpty()) {
      strategy.requireOneOfStrings(List.of("None", "Webhook"));
    }
    ValidatedField client = conversion.field("webhookClientConfig");
    ValidatedField reviews = conversion.field("conversionReviewVersions");
    if (!strategy.is("Webhook")) {
      String error = "should not be set when strategy is not set to Webhook";
      client.forbidIfPresent(error);
      reviews.forbidIfNotEmpty(error);
      return;
    }
    if (client.requirePresent("required when strategy is set to Webhook")) {
      checkClient(client);
    }
    ReviewVersionRules.check(reviews, "", allowUnsupportedReviews);
  }

  private void checkClient(ValidatedField client) {
    WebhookClientRules.check(client);
    ValidatedField bundle = client.field("caBundle");
    if (!allowInvalidBundle) {
      bundleError(bundle).ifPresent(bundle::reportInvalid);
    }
  }
}
