package io.binnacle.customresources;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import java.time.Instant;

/// Reads and sets the conditions of CustomResourceDefinitions. Pure.
final class CrdConditions {
  static final String ESTABLISHED = "Established";
  static final String NAMES_ACCEPTED = "NamesAccepted";
  static final String NON_STRUCTURAL_SCHEMA = "NonStructuralSchema";
  static final String TERMINATING = "Terminating";
  static final String API_APPROVAL = "KubernetesAPIApprovalPolicyConformant";
  static final String TRUE = "True";
  static final String FALSE = "False";
  static final String UNKNOWN = "Unknown";

  private CrdConditions() {}

  /// A condition without its `lastTransitionTime`.
  record Condition(String type, String status, String reason, String message) {
    /// Returns whether the CRD has this condition, with the same status, reason and message.
    boolean isSetOn(ObjectValue crd) {
      return Conditions.has(AnyObject.of(crd), Conditions.of(type, status, reason, message));
    }
  }

  static boolean has(ObjectValue crd, String type) {
    return Conditions.find(AnyObject.of(crd), type).isPresent();
  }

  static boolean isTrue(ObjectValue crd, String type) {
    return Conditions.isTrue(AnyObject.of(crd), type);
  }

  static ObjectValue with(ObjectValue crd, Condition condition, Instant now) {
    var view =
        Conditions.of(
            condition.type(), condition.status(), condition.reason(), condition.message());
    return Conditions.with(AnyObject.of(crd), view, now).json();
  }

  static ObjectValue without(ObjectValue crd, String type) {
    return Conditions.without(AnyObject.of(crd), type).json();
  }
}
