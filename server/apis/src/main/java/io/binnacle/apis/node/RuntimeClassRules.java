package io.binnacle.apis.node;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.PodValidationOptions;
import io.binnacle.apis.core.podspec.ResourceRequirementRules;
import io.binnacle.apis.core.podspec.TolerationRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Validates RuntimeClasses, as `ValidateRuntimeClass` of Kubernetes does.
public final class RuntimeClassRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    KubernetesVersion version = object.features().version();
    ValidatedField handler = object.field("handler");
    if (VersionChange.RUNTIME_HANDLER_REQUIRED.isIn(version)) {
      handler.checkRequired(NameRules::dnsLabel);
    } else {
      handler.checkString(NameRules::dnsLabel);
    }
    ResourceRequirementRules.checkOverhead(
        object.field("overhead", "podFixed").withPath("overhead"),
        PodValidationOptions.forNewPod());
    SelectorRules.checkLabels(object.field("scheduling", "nodeSelector"));
    ValidatedField tolerations = object.field("scheduling", "tolerations");
    boolean allowLtAndGt = false;
    TolerationRules.check(
        VersionChange.RUNTIME_TOLERATIONS_PATH.isIn(version)
            ? tolerations
            : tolerations.withPath(tolerations.path() + ".tolerations"),
        allowLtAndGt);
    Set<ObjectValue> seen = new HashSet<>();
    for (ValidatedField toleration : tolerations.items()) {
      if (!seen.add(
          GoStruct.TOLERATION.of(toleration.object().without("tolerationSeconds"), version))) {
        toleration.report(
            FieldError.duplicate(toleration.path(), GoStruct.TOLERATION.toJson(toleration)));
      }
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
    object.field("handler").requireUnchanged(object.other(old).field("handler"));
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    ValidatedField handler = object.field("handler");
    // Unlike in other kinds, a change is reported before a missing value.
    if (old.isPresent() && !old.get().hasTextAt(handler.text(), "handler")) {
      handler.reportInvalid("field is immutable", "null");
      handler.requireNonEmpty();
    } else {
      handler.checkRequired(NameRules::declaredLabel);
    }
  }
}
