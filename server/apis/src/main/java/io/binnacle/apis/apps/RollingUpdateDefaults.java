package io.binnacle.apis.apps;

import static io.binnacle.apis.defaults.MissingFields.isZero;

import io.binnacle.apis.defaults.MissingFields;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Sets the defaults of the update strategies of Deployments, DaemonSets and StatefulSets.
final class RollingUpdateDefaults {
  private static final String ROLLING_UPDATE = "RollingUpdate";
  private static final ObjectValue ZEROS =
      ObjectValue.builder().put("maxUnavailable", 0).put("maxSurge", 0).build();

  private RollingUpdateDefaults() {}

  /// Sets defaults of `rollingUpdate` for a strategy of type RollingUpdate.
  ///
  /// @param always whether to add `rollingUpdate` if it is missing
  static ObjectValue withRollingUpdateDefaults(
      ObjectValue strategy, boolean always, ObjectValue defaults) {
    ObjectValue typedStrategy =
        isZero(strategy, "type") ? strategy.with("type", Value.of(ROLLING_UPDATE)) : strategy;
    Optional<ObjectValue> rollingUpdate = typedStrategy.object("rollingUpdate");
    return isRollingUpdate(typedStrategy) && (always || rollingUpdate.isPresent())
        ? typedStrategy.with(
            "rollingUpdate", MissingFields.add(rollingUpdate.orElse(ObjectValue.empty()), defaults))
        : typedStrategy;
  }

  /// Sets defaults of `rollingUpdate`. In a strategy of another type that has `rollingUpdate`, its
  /// missing fields become zero.
  static ObjectValue withRollingUpdate(ObjectValue strategy, ObjectValue defaults) {
    ObjectValue typedStrategy = withRollingUpdateDefaults(strategy, /* always= */ true, defaults);
    Optional<ObjectValue> rollingUpdate = typedStrategy.object("rollingUpdate");
    return rollingUpdate.isPresent() && !isRollingUpdate(typedStrategy)
        ? typedStrategy.with("rollingUpdate", MissingFields.add(rollingUpdate.get(), ZEROS))
        : typedStrategy;
  }

  private static boolean isRollingUpdate(ObjectValue strategy) {
    return strategy.text("type").orElse("").equals(ROLLING_UPDATE);
  }
}
