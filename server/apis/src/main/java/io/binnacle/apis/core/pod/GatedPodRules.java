package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Validates changes of a pod with scheduling gates: its node selector and node affinity may only
/// become stricter (`validateNodeSelectorMutation`, `validateNodeAffinityMutation`).
final class GatedPodRules {
  private static final String[] REQUIRED_TERMS = {
    "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"
  };

  private GatedPodRules() {}

  static void check(ValidatedField spec, ValidatedField old) {
    ValidatedField selector = spec.field("nodeSelector");
    ValidatedField oldSelector = old.field("nodeSelector");
    if (oldSelector.keys().stream()
        .anyMatch(key -> !selector.entry(key).value().equals(oldSelector.entry(key).value()))) {
      selector.reportInvalid(
          "only additions to spec.nodeSelector are allowed (no mutations or deletions)");
    }
    ValidatedField terms = spec.field("affinity", "nodeAffinity").field(REQUIRED_TERMS);
    List<ValidatedField> now = terms.items();
    List<ValidatedField> before =
        old.field("affinity", "nodeAffinity").field(REQUIRED_TERMS).items();
    if (before.isEmpty()) {
      return;
    }
    if (before.size() != now.size()) {
      terms.reportInvalid(
          "no additions/deletions to non-empty NodeSelectorTerms list are allowed",
          now.isEmpty() ? "null" : GoStruct.NODE_SELECTOR_TERM.toJson(terms));
      return;
    }
    for (int i = 0; i < before.size(); i++) {
      if (!onlyAdds(now.get(i), before.get(i))) {
        now.get(i)
            .reportInvalid(
                "only additions are allowed (no mutations or deletions)",
                GoStruct.NODE_SELECTOR_TERM.toJson(now.get(i)));
      }
    }
  }

  private static boolean onlyAdds(ValidatedField term, ValidatedField old) {
    boolean wasEmpty = true; // An empty term selects no node, so additions would loosen it.
    for (String list : List.of("matchExpressions", "matchFields")) {
      List<Value> before = old.object().items(list);
      List<Value> now = term.object().items(list);
      wasEmpty &= before.isEmpty();
      if (now.size() < before.size() || !now.subList(0, before.size()).equals(before)) {
        return false;
      }
    }
    return !wasEmpty
        || term.field("matchExpressions").size() + term.field("matchFields").size() == 0;
  }

  /// Returns the changed specification, but with the stored values of the fields that may change in
  /// a gated pod.
  static ObjectValue withoutAllowedChanges(ObjectValue spec, ObjectValue old) {
    ObjectValue kept = ObjectValues.copyMember(spec, old, "nodeSelector");
    Optional<Value> nodes = old.at("affinity", "nodeAffinity");
    if (nodes.equals(kept.at("affinity", "nodeAffinity"))) {
      return kept;
    }
    if (nodes.isPresent()) {
      return kept.withAt(nodes.get(), "affinity", "nodeAffinity");
    }
    ObjectValue affinity =
        kept.object("affinity").orElse(ObjectValue.empty()).without("nodeAffinity");
    return affinity.isEmpty() && !old.has("affinity")
        ? kept.without("affinity")
        : kept.with("affinity", affinity);
  }
}
