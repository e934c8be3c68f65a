package io.binnacle.apis.core.pod;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/// Keeps each `observedGeneration` that an update of a pod's status omits: the client may not know
/// the field. Pure.
final class ObservedGenerations {
  private static final String FIELD = "observedGeneration";

  private ObservedGenerations() {}

  static ObjectValue keepOmitted(ObjectValue pod, ObjectValue old) {
    ObjectValue before = old.object("status").orElse(ObjectValue.empty());
    ObjectValue status = inherit(pod.object("status").orElse(ObjectValue.empty()), before);
    List<ObjectValue> conditions = status.objects("conditions");
    if (!conditions.stream().allMatch(ObservedGenerations::isSet)) {
      status = status.with("conditions", inheritByType(conditions, before.objects("conditions")));
    }
    return pod.with("status", status);
  }

  /// Several conditions can have the same type. They correspond to the old ones in order.
  private static ListValue inheritByType(List<ObjectValue> conditions, List<ObjectValue> old) {
    Map<String, Queue<ObjectValue>> unmatched = new HashMap<>();
    old.forEach(each -> unmatched.computeIfAbsent(type(each), _ -> new ArrayDeque<>()).add(each));
    List<Value> result = new ArrayList<>(conditions.size());
    for (ObjectValue condition : conditions) {
      Queue<ObjectValue> sameType = unmatched.get(type(condition));
      result.add(
          sameType == null || sameType.isEmpty()
              ? condition
              : inherit(condition, sameType.remove()));
    }
    return new ListValue(result);
  }

  private static String type(ObjectValue condition) {
    return condition.text("type").orElse("");
  }

  private static ObjectValue inherit(ObjectValue updated, ObjectValue old) {
    return isSet(updated)
        ? updated
        : old.get(FIELD).map(generation -> updated.with(FIELD, generation)).orElse(updated);
  }

  private static boolean isSet(ObjectValue holder) {
    return holder.integer(FIELD).orElse(0L) != 0;
  }
}
