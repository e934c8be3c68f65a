package io.binnacle.apis.validation;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// The rules that a `podCertificate` volume source shares with the PodCertificateRequests that the
/// kubelet creates for it.
public final class PodCertificateRules {
  public static final Duration MIN_LIFETIME = Duration.ofHours(1);

  private static final int MAX_ANNOTATION_BYTES = 256 * 1024;

  private PodCertificateRules() {}

  /// Returns the longest lifetime that may be requested from a signer.
  public static Duration maxLifetime(String signer) {
    String domain = "." + signer.split("/", 2)[0];
    return Duration.ofDays(domain.endsWith(".kubernetes.io") ? 1 : 91);
  }

  /// Validates the annotations that the author of a pod passes to the signer.
  public static void checkUserAnnotations(ValidatedField annotations) {
    long bytes = 0;
    for (String key : annotations.keys()) {
      bytes += NameRules.bytes(key) + NameRules.bytes(annotations.entry(key).text());
      checkKey(annotations.withValue(Value.of(key.toLowerCase(Locale.ROOT))));
    }
    if (bytes > MAX_ANNOTATION_BYTES) {
      annotations.reportTooLong(MAX_ANNOTATION_BYTES);
    }
  }

  private static void checkKey(ValidatedField key) {
    key.checkRequired(
        text -> {
          List<String> errors = key.labelKeyErrors(text);
          return errors.isEmpty() && !text.contains("/")
              ? List.of("must be a domain-prefixed key (such as \"acme.io/foo\")")
              : errors;
        });
  }
}
