package io.binnacle.apis.core.pod;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
      status = status.with("conditions", inheritByKey(conditions, before.objects("conditions")));
    }
    return pod.with("status", status);
  }

  private static ListValue inheritByKey(List<ObjectValue> conditions, List<ObjectValue> old) {
    Map<String, ObjectValue> merged = byKey(conditions);
    byKey(old)
        .forEach((key, before) -> merged.computeIfPresent(key, (_, now) -> inherit(now, before)));
    return new ListValue(List.copyOf(merged.values()));
  }

  /// Types can repeat, so a key such as `Ready#1` also has the number of the occurrence.
  private static Map<String, ObjectValue> byKey(List<ObjectValue> conditions) {
    Map<String, Integer> occurrences = new HashMap<>();
    Map<String, ObjectValue> byKey = new LinkedHashMap<>();
    for (ObjectValue condition : conditions) {
      String type = condition.text("type").orElse("");
      byKey.put(type + "#" + occurrences.merge(type, 1, Integer::sum), condition);
    }
    return byKey;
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
