package io.binnacle.apis.scheduling;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;

/// Validates PriorityClasses, as `ValidatePriorityClass` of Kubernetes does.
public final class PriorityClassRules implements KindRules {
  private static final long MAX_USER_PRIORITY = 1_000_000_000;
  private static final Map<String, Long> SYSTEM_PRIORITIES =
      Map.of("system-node-critical", 2_000_001_000L, "system-cluster-critical", 2_000_000_000L);

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField name = object.field("metadata", "name");
    long value = object.field("value").integer().orElse(0);
    if (name.text().startsWith("system-")) {
      String error = systemError(name.text(), value, object.field("globalDefault").isTrue());
      if (!error.isEmpty()) {
        name.reportForbidden(
            "priority class names with 'system-' prefix are reserved for system use only. error: "
                + error);
      }
    } else if (value > MAX_USER_PRIORITY) {
      object
          .field("value")
          .reportForbidden(
              "maximum allowed value of a user defined priority is " + MAX_USER_PRIORITY);
    }
    ValidatedField policy = object.field("preemptionPolicy");
    if (policy.isPresent() && policy.requireNonEmpty()) {
      policy.requireOneOf(List.of("PreemptLowerPriority", "Never"));
    }
  }

  private static String systemError(String name, long value, boolean global) {
    Long requiredValue = SYSTEM_PRIORITIES.get(name);
    if (requiredValue == null) {
      return name + " is not a known system priority class";
    }
    if (requiredValue != value) {
      return "value of " + name + " PriorityClass must be " + requiredValue;
    }
    return global ? "globalDefault of " + name + " PriorityClass must be false" : "";
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField before = object.other(old);
    if (object.field("value").integer().orElse(0) != before.field("value").integer().orElse(0)) {
      if (object.has(VersionChange.PRIORITY_VALUE_IMMUTABLE_MESSAGE)) {
        object.field("value").orZero().reportInvalid("field is immutable");
      } else {
        object.field("value").reportForbidden("may not be changed in an update.");
      }
    }
    object.field("preemptionPolicy").requireUnchangedEnum(before.field("preemptionPolicy"));
  }
}
