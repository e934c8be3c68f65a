package io.binnacle.apis.apps;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.podspec.PodTemplateRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates selectors and pod templates of workload controllers. Pure.
final class ControllerTemplateRules {
  private ControllerTemplateRules() {}

  /// Validates a selector, which must not be empty.
  ///
  /// @param kind the kind of the controller, for messages
  static void checkSelector(ValidatedField selector, String kind) {
    if (!selector.requirePresent()) {
      return;
    }
    SelectorRules.check(selector);
    if (SelectorRules.selectsEverything(selector)) {
      selector.reportInvalid("empty selector is invalid for " + kind);
    }
  }

  /// Validates a pod template and its match with the selector: the part of
  /// `ValidatePodTemplateSpecForReplicaSet` that follows the validation of the selector.
  static void checkMatchingTemplate(ValidatedField spec, Optional<ObjectValue> old) {
    ValidatedField selector = spec.field("selector");
    if (!SelectorRules.isValid(selector)) {
      selector.reportInvalid("invalid label selector");
      return;
    }
    ValidatedField template = spec.field("template");
    checkMatch(selector, template);
    checkTemplate(template, old);
    PodTemplateRules.requireAlwaysRestart(template, "ReplicaSet");
  }

  /// Checks that a selector matches the labels of a template.
  static void checkMatch(ValidatedField selector, ValidatedField template) {
    boolean selectsEverything = selector.isPresent() && SelectorRules.selectsEverything(selector);
    ValidatedField labels = template.field("metadata", "labels");
    if (!selectsEverything && !SelectorRules.selects(selector, labels)) {
      labels.reportInvalid("`selector` does not match template `labels`");
    }
  }

  /// Validates a pod template.
  ///
  /// @param old the stored controller; empty on creation
  static void checkTemplate(ValidatedField template, Optional<ObjectValue> old) {
    if (old.isPresent()) {
      PodTemplateRules.check(template, template.other(old.get()).field("spec", "template"));
    } else {
      PodTemplateRules.check(template);
    }
  }
}
