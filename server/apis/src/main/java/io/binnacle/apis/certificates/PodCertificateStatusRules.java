package io.binnacle.apis.certificates;

import static io.binnacle.apis.certificates.PodCertificateRequestRules.reportWithoutValue;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.value.DeepEquality;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.ConditionRules;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Validates a change of a PodCertificateRequest's status. The status changes only once: from empty
/// to issued, denied or failed.
final class PodCertificateStatusRules {
  private static final String ISSUED = "Issued";
  private static final List<String> OUTCOMES = List.of(ISSUED, "Denied", "Failed");

  private PodCertificateStatusRules() {}

  /// Returns the type of the only condition that a valid request can have; empty while it is
  /// pending.
  static Optional<String> outcome(ObjectValue request) {
    return request.items("status", "conditions").stream()
        .flatMap(item -> item instanceof ObjectValue c ? c.text("type").stream() : Stream.empty())
        .findFirst();
  }

  static boolean isUnchanged(ObjectValue request, ObjectValue old) {
    return DeepEquality.semanticDeepEqual(request.get("status"), old.get("status"));
  }

  static void check(ValidatedField request, ObjectValue old, Instant now) {
    ValidatedField status = request.field("status");
    ValidatedField conditions = status.field("conditions");
    if (!conditions.passes(PodCertificateStatusRules::checkConditions)) {
      checkConditions(conditions);
      return;
    }
    if (isUnchanged(request.object(), old)) {
      return;
    }
    Optional<String> outcome = outcome(request.object());
    if (outcome(old).isPresent()) {
      reportWithoutValue(
          status, "immutable after PodCertificateRequest is issued, denied, or failed");
    } else if (outcome.isEmpty()) {
      reportWithoutValue(
          status,
          "status is immutable unless transitioning to \"Issued\", \"Denied\", or \"Failed\"");
    } else if (outcome.get().equals(ISSUED)) {
      new IssuedPodCertificateRules(request, now).check();
    } else if (status.keys().stream()
        .anyMatch(name -> !name.equals("conditions") && !status.field(name).isEmpty())) {
      reportWithoutValue(
          status,
          "non-condition status fields must be empty when denying or failing the"
              + " PodCertificateRequest");
    }
  }

  private static void checkConditions(ValidatedField conditions) {
    boolean hasOutcome = false;
    List<ValidatedField> items = conditions.items();
    for (int i = 0; i < items.size(); i++) {
      // Upstream's paths have a dot before the index here.
      ValidatedField condition =
          items
              .get(i)
              .withPath(
                  conditions.path()
                      + (conditions.has(VersionChange.POD_CERTIFICATE_CONDITION_PATHS) ? "[" : ".[")
                      + i
                      + "]");
      ValidatedField type = condition.field("type");
      type.requireOneOfStrings(OUTCOMES);
      if (OUTCOMES.contains(type.text())) {
        if (hasOutcome) {
          type.reportInvalid(
              "There may be at most one condition with type \"Issued\", \"Denied\", or \"Failed\"");
        }
        hasOutcome = true;
        condition.field("status").requireOneOf(List.of("True"));
      }
    }
    ConditionRules.check(conditions);
  }
}
