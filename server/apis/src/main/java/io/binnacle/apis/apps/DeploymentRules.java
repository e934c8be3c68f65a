package io.binnacle.apis.apps;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.podspec.DelegationAnnotationRules;
import io.binnacle.apis.core.podspec.ReplicaCountRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Validates Deployments, as `ValidateDeployment`, `ValidateDeploymentUpdate` and
/// `ValidateDeploymentStatusUpdate` do. Pure.
final class DeploymentRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"), Optional.empty());
    checkRollback(object);
    DelegationAnnotationRules.checkPair(object);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    checkSpec(object.field("spec"), Optional.of(old));
    checkRollback(object);
    object.field("spec", "selector").requireUnchanged(object.other(old).field("spec", "selector"));
    DelegationAnnotationRules.checkUnchanged(object, old);
  }

  /// Upstream converts the annotation to a field that only its first API versions had.
  private static void checkRollback(ValidatedField object) {
    ValidatedField revision =
        object.field("metadata", "annotations").entry(DeploymentStrategy.ROLLBACK);
    if (revision.text().matches("-\\d{1,18}")) {
      revision
          .withPath("spec.rollback.version")
          .withValue(Value.of(Long.parseLong(revision.text())))
          .requireNotNegative();
    }
  }

  private static void checkSpec(ValidatedField spec, Optional<ObjectValue> old) {
    spec.field("replicas").requireNotNegative();
    ControllerTemplateRules.checkSelector(spec.field("selector"), "deployment");
    ControllerTemplateRules.checkMatchingTemplate(spec, old);
    checkStrategy(spec.field("strategy"));
    spec.field("minReadySeconds").requireNotNegative();
    spec.field("revisionHistoryLimit").requireNotNegative();
    ValidatedField deadline = spec.field("progressDeadlineSeconds");
    deadline.requireNotNegative();
    if (deadline.isPresent()
        && deadline.integer().orElse(0) <= spec.field("minReadySeconds").integer().orElse(0)) {
      deadline.reportInvalid("must be greater than minReadySeconds");
    }
  }

  private static void checkStrategy(ValidatedField strategy) {
    ValidatedField rolling = strategy.field("rollingUpdate");
    switch (strategy.field("type").text()) {
      case "Recreate" ->
          rolling.forbidIfPresent("may not be specified when strategy `type` is 'Recreate'");
      case "RollingUpdate" -> {
        if (rolling.requirePresent("this should be defaulted and never be nil")) {
          checkRollingUpdate(rolling.field("maxUnavailable"), rolling.field("maxSurge"));
        }
      }
      default ->
          RollingUpdateRules.reportUnknownType(
              strategy, GoStruct.DEPLOYMENT_STRATEGY.toJson(strategy), "Recreate", "RollingUpdate");
    }
  }

  private static void checkRollingUpdate(ValidatedField unavailable, ValidatedField surge) {
    RollingUpdateRules.checkCount(unavailable);
    RollingUpdateRules.checkCount(surge);
    if (RollingUpdateRules.number(unavailable) == 0 && RollingUpdateRules.number(surge) == 0) {
      unavailable.reportInvalid("may not be 0 when `maxSurge` is 0");
    }
    RollingUpdateRules.checkAtMost100Percent(unavailable);
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField status = object.field("status");
    ReplicaCountRules.checkNotNegative(
        status,
        "observedGeneration",
        "replicas",
        "updatedReplicas",
        "readyReplicas",
        "availableReplicas",
        "unavailableReplicas",
        "terminatingReplicas",
        "collisionCount");
    ReplicaCountRules.checkCounts(status, "updatedReplicas");
    RollingUpdateRules.checkCollisionCount(status, old);
    DelegationAnnotationRules.checkUnchanged(object, old);
  }
}
