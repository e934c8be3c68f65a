package io.binnacle.apis.apps;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.podspec.PodTemplateRules;
import io.binnacle.apis.core.podspec.ReplicaCountRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates DaemonSets, as `ValidateDaemonSet`, `ValidateDaemonSetUpdate` and
/// `ValidateDaemonSetStatusUpdate` do. Pure.
final class DaemonSetRules implements KindRules {

  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"), Optional.empty());
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    object.field("spec", "selector").requireUnchanged(object.other(old).field("spec", "selector"));
    checkSpec(object.field("spec"), Optional.of(old));
  }

  private static void checkSpec(ValidatedField spec, Optional<ObjectValue> old) {
    ValidatedField selector = spec.field("selector");
    ValidatedField template = spec.field("template");
    SelectorRules.check(selector);
    if (SelectorRules.isValid(selector)) {
      ControllerTemplateRules.checkMatch(selector, template);
    }
    if (selector.isPresent() && SelectorRules.selectsEverything(selector)) {
      selector.reportInvalid("empty selector is invalid for daemonset");
    }
    ControllerTemplateRules.checkTemplate(template, old);
    PodTemplateRules.requireAlwaysRestart(template, "DaemonSet");
    spec.field("minReadySeconds").requireNotNegative();
    checkStrategy(spec.field("updateStrategy"));
    spec.field("revisionHistoryLimit").requireNotNegative();
  }

  private static void checkStrategy(ValidatedField strategy) {
    ValidatedField rolling = strategy.field("rollingUpdate");
    switch (strategy.field("type").text()) {
      case "OnDelete" -> {}
      case "RollingUpdate" -> {
        if (rolling.requirePresent()) {
          checkRollingUpdate(rolling.field("maxUnavailable"), rolling.field("maxSurge"));
        }
      }
      default ->
          RollingUpdateRules.reportUnknownType(
              strategy,
              GoStruct.DAEMON_SET_UPDATE_STRATEGY.toJson(strategy),
              "RollingUpdate",
              "OnDelete");
    }
  }

  private static void checkRollingUpdate(ValidatedField unavailable, ValidatedField surge) {
    RollingUpdateRules.checkCount(unavailable);
    RollingUpdateRules.checkCount(surge);
    RollingUpdateRules.checkAtMost100Percent(unavailable);
    RollingUpdateRules.checkAtMost100Percent(surge);
    boolean allowsUnavailable = RollingUpdateRules.number(unavailable) != 0;
    boolean allowsSurge = RollingUpdateRules.number(surge) != 0;
    if (allowsUnavailable && allowsSurge) {
      surge.reportInvalid("may not be set when maxUnavailable is non-zero");
    } else if (!allowsUnavailable && !allowsSurge) {
      unavailable.reportRequired("cannot be 0 when maxSurge is 0");
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField status = object.field("status");
    ReplicaCountRules.checkNotNegative(
        status,
        "currentNumberScheduled",
        "numberMisscheduled",
        "desiredNumberScheduled",
        "numberReady",
        "observedGeneration",
        "updatedNumberScheduled",
        "numberAvailable",
        "numberUnavailable",
        "collisionCount");
    RollingUpdateRules.checkCollisionCount(status, old);
  }
}
