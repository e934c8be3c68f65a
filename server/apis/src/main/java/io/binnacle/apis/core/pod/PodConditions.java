package io.binnacle.apis.core.pod;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;

/// Reads and sets conditions of pods. Pure.
final class PodConditions {
  private PodConditions() {}

  /// Whether a condition is `True`.
  static boolean isTrue(ObjectValue pod, String type) {
    return Conditions.isTrue(AnyObject.of(pod), type);
  }

  /// Sets a condition to `True`, replacing one of the same type. One that is true already keeps its
  /// transition time.
  ///
  /// @param details further fields of the condition, such as `reason` and `message`
  static ObjectValue withTrue(ObjectValue pod, String type, ObjectValue details, Instant now) {
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", type)
            .put("status", "True")
            .put("lastProbeTime", NullValue.NULL)
            .put("lastTransitionTime", NullValue.NULL) // Keeps its place in the order of Go.
            .putAll(details)
            .build();
    return Conditions.with(AnyObject.of(pod), Condition.of(condition), now).json();
  }
}
