package io.binnacle.apis.core.pod;

import static io.binnacle.apis.defaults.ListItems.mapObjectsAt;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Merges `matchLabelKeys` and `mismatchLabelKeys` of a new pod into the label selectors next to
/// them: each key becomes a requirement with the pod's own value of that label. Pure.
final class PodMatchLabelKeys {
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

  /// A pod with a longer label is invalid anyway, and each key would repeat the value.
  private static final int MAX_MERGED_LENGTH = 256;

  private PodMatchLabelKeys() {}

  static ObjectValue mergeIntoSelectors(ObjectValue pod) {
    Optional<ObjectValue> spec = pod.object("spec");
    Optional<ObjectValue> labels = pod.object("metadata", "labels");
    if (spec.isEmpty() || labels.isEmpty()) {
      return pod;
    }
    ObjectValue podLabels = labels.get();
    ObjectValue result =
        mapObjectsAt(
            spec.get(), term -> withMergedSelector(term, podLabels), "topologySpreadConstraints");
    for (String affinity : List.of("podAffinity", "podAntiAffinity")) {
      result =
          mapObjectsAt(
              result, term -> withMergedSelector(term, podLabels), "affinity", affinity, REQUIRED);
      result =
          mapObjectsAt(
              result, term -> withMergedTerm(term, podLabels), "affinity", affinity, PREFERRED);
    }
    return result.equals(spec.get()) ? pod : pod.with("spec", result);
  }

  private static ObjectValue withMergedTerm(ObjectValue term, ObjectValue labels) {
    Optional<ObjectValue> inner = term.object("podAffinityTerm");
    return inner.isPresent()
        ? term.with("podAffinityTerm", withMergedSelector(inner.get(), labels))
        : term;
  }

  /// Adds the requirements of `matchLabelKeys` and `mismatchLabelKeys` to the term's selector. A
  /// term without a selector matches nothing and is returned unchanged.
  private static ObjectValue withMergedSelector(ObjectValue term, ObjectValue labels) {
    if (term.object("labelSelector").isEmpty()) {
      return term;
    }
    List<Value> merged = new ArrayList<>(requirements(term, "matchLabelKeys", "In", labels));
    merged.addAll(requirements(term, "mismatchLabelKeys", "NotIn", labels));
    if (merged.isEmpty()) {
      return term;
    }
    List<Value> all = new ArrayList<>(term.items("labelSelector", "matchExpressions"));
    all.addAll(merged);
    return term.withAt(new ListValue(all), "labelSelector", "matchExpressions");
  }

  private static List<Value> requirements(
      ObjectValue term, String keys, String operator, ObjectValue labels) {
    List<Value> requirements = new ArrayList<>();
    for (Value key : term.items(keys)) {
      if (key instanceof TextValue name
          && labels.get(name.text()).isPresent()
          && labels.text(name.text()).orElse("").length() <= MAX_MERGED_LENGTH) {
        requirements.add(
            ObjectValue.builder()
                .put("key", name)
                .put("operator", operator)
                .put("values", new ListValue(labels.get(name.text()).stream().toList()))
                .build());
      }
    }
    return requirements;
  }
}
