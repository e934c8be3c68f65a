package io.binnacle.apis.node;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.TolerationRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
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
      NameRules.dnsLabel(handler.text()).forEach(handler::reportInvalidString);
    }
    checkOverhead(object.field("overhead"));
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

  /// Validates `podFixed` as upstream does: as if it were the `limits` of a container.
  private static void checkOverhead(ValidatedField overhead) {
    ValidatedField amounts = overhead.field("podFixed").withPath(overhead.path() + ".limits");
    boolean hasCpuOrMemory =
        amounts.entry("cpu").isPresent() || amounts.entry("memory").isPresent();
    boolean hasHugePages = false;
    for (String key : amounts.keys()) {
      ValidatedField amount = amounts.entry(key);
      ResourceRules.checkContainerResourceName(amount, key);
      ResourceRules.checkAmount(amount, key);
      if (ResourceRules.isHugePages(key)) {
        hasHugePages = true;
        if (!ResourceRules.isMultipleOfPageSize(key, amount)) {
          amount.reportInvalid(
              ResourceRules.quantityText(amount) + " is not positive integer multiple of " + key,
              FieldError.quote(ResourceRules.quantityText(amount)));
        }
      }
    }
    if (hasHugePages && !hasCpuOrMemory) {
      overhead.reportForbidden("HugePages require cpu or memory");
    }
  }
}
