package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Taint;
import io.binnacle.controllers.pod.Toleration;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides which nodes must have a pod of a DaemonSet: by the node name, the node selector, the
/// required node affinity and the tolerations of its template.
///
/// @param spec the `spec` of the template
record PlacementRules(ObjectValue spec, List<Toleration> tolerations) {

  static PlacementRules of(ObjectValue daemonSet) {
    ObjectValue spec = DaemonPod.templateOf(daemonSet).object("spec").orElse(ObjectValue.empty());
    return new PlacementRules(
        spec, DaemonPod.tolerations(spec).stream().map(Toleration::parse).toList());
  }

  Placement placementOn(ObjectValue node) {
    String nodeName = spec.text("nodeName").orElse("");
    if (!(nodeName.isEmpty() || nodeName.equals(ObjectMeta.name(node)))
        || !hasSelectedLabels(node)
        || !hasAffinityTo(node)) {
      return Placement.MUST_NOT_RUN;
    }
    if (!tolerates(Taint.of(node, Taint.NO_EXECUTE))) {
      return Placement.MUST_NOT_RUN;
    }
    return tolerates(Taint.of(node, Taint.NO_SCHEDULE)) ? Placement.MUST_RUN : Placement.MAY_STAY;
  }

  private boolean tolerates(List<Taint> taints) {
    return Toleration.matching(taints, tolerations).isPresent();
  }

  private boolean hasSelectedLabels(ObjectValue node) {
    ObjectValue selector = spec.object("nodeSelector").orElse(ObjectValue.empty());
    ObjectValue labels = ObjectMeta.labels(node);
    return selector.names().stream().allMatch(name -> labels.get(name).equals(selector.get(name)));
  }

  private boolean hasAffinityTo(ObjectValue node) {
    return spec.object(DaemonPod.REQUIRED_AFFINITY)
        .map(
            required ->
                FieldValues.objects(required, "nodeSelectorTerms").stream()
                    .anyMatch(term -> matches(term, node)))
        .orElse(true);
  }

  /// Whether a node meets all requirements of a term. A term without requirements selects nothing.
  private static boolean matches(ObjectValue term, ObjectValue node) {
    List<ObjectValue> labels = FieldValues.objects(term, "matchExpressions");
    List<ObjectValue> fields = FieldValues.objects(term, "matchFields");
    Predicate<ObjectValue> byLabel =
        requirement ->
            isMet(requirement, ObjectMeta.labels(node).text(requirement.text("key").orElse("")));
    return !(labels.isEmpty() && fields.isEmpty())
        && labels.stream().allMatch(byLabel)
        // The only field is the name.
        && fields.stream().allMatch(field -> isMet(field, Optional.of(ObjectMeta.name(node))));
  }

  private static boolean isMet(ObjectValue requirement, Optional<String> value) {
    List<String> values = FieldValues.texts(requirement, "values");
    return switch (requirement.text("operator").orElse("")) {
      case "In" -> value.filter(values::contains).isPresent();
      case "NotIn" -> value.filter(values::contains).isEmpty();
      case "Exists" -> value.isPresent();
      case "DoesNotExist" -> value.isEmpty();
      case "Gt" -> compare(value, values) > 0;
      case "Lt" -> compare(value, values) < 0;
      default -> false;
    };
  }

  /// Compares the values as numbers; returns 0 if one is not a number.
  private static int compare(Optional<String> value, List<String> values) {
    try {
      return value.isEmpty() || values.size() != 1
          ? 0
          : Long.compare(Long.parseLong(value.get()), Long.parseLong(values.getFirst()));
    } catch (NumberFormatException noNumber) {
      return 0;
    }
  }
}
