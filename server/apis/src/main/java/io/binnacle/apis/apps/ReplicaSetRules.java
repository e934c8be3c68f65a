package io.binnacle.apis.apps;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.podspec.DelegationAnnotationRules;
import io.binnacle.apis.core.podspec.ReplicaCountRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates ReplicaSets, as `ValidateReplicaSet`, `ValidateReplicaSetUpdate` and
/// `ValidateReplicaSetStatusUpdate` do. Pure.
final class ReplicaSetRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"), Optional.empty());
    DelegationAnnotationRules.checkPair(object);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    checkSpec(object.field("spec"), Optional.of(old));
    object.field("spec", "selector").requireUnchanged(object.other(old).field("spec", "selector"));
    DelegationAnnotationRules.checkUnchanged(object, old);
  }

  private static void checkSpec(ValidatedField spec, Optional<ObjectValue> old) {
    spec.field("replicas").requireNotNegative();
    spec.field("minReadySeconds").requireNotNegative();
    // Upstream's message says deployment here too.
    ControllerTemplateRules.checkSelector(spec.field("selector"), "deployment");
    ControllerTemplateRules.checkMatchingTemplate(spec, old);
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField status = object.field("status");
    ReplicaCountRules.checkNotNegative(
        status,
        "replicas",
        "fullyLabeledReplicas",
        "readyReplicas",
        "availableReplicas",
        "observedGeneration",
        "terminatingReplicas");
    ReplicaCountRules.checkCounts(status, "fullyLabeledReplicas");
    DelegationAnnotationRules.checkUnchanged(object, old);
  }
}
