package io.binnacle.admission.node;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Restricts what a kubelet may change of a PersistentVolumeClaim: only the status fields that
/// report the expansion of a volume.
final class ClaimStatusRestriction {
  private static final List<String> CHANGEABLE_STATUS_FIELDS =
      List.of("capacity", "conditions", "allocatedResources", "allocatedResourceStatuses");

  private ClaimStatusRestriction() {}

  static void check(String node, AdmissionRequest request) throws Refusal {
    if (!request.subresource().equals("status")) {
      throw Refusal.of("may only update PVC status");
    }
    if (request.operation() != Operation.UPDATE) {
      throw Refusal.of("unexpected operation \"" + request.operation() + "\"");
    }
    List<String> changed =
        changedFields(
            withoutChangeableFields(request.oldObject().orElse(ObjectValue.empty())),
            withoutChangeableFields(request.object().orElse(ObjectValue.empty())));
    if (!changed.isEmpty()) {
      throw Refusal.ofNode(
          node,
          "is not allowed to update fields other than status.quantity and"
              + " status.conditions: "
              + String.join(", ", changed));
    }
  }

  private static ObjectValue withoutChangeableFields(ObjectValue claim) {
    ObjectValue result =
        claim.withoutAt("metadata", "resourceVersion").withoutAt("metadata", "managedFields");
    for (String field : CHANGEABLE_STATUS_FIELDS) {
      result = result.withoutAt("status", field);
    }
    return result;
  }

  /// The names of the changed fields, such as `metadata.labels`.
  private static List<String> changedFields(ObjectValue before, ObjectValue after) {
    List<String> changed = new ArrayList<>();
    for (String part : List.of("metadata", "spec", "status")) {
      ObjectValue old = before.object(part).orElse(ObjectValue.empty());
      ObjectValue current = after.object(part).orElse(ObjectValue.empty());
      Set<String> names = new LinkedHashSet<>(old.names());
      names.addAll(current.names());
      names.stream()
          .filter(name -> !old.get(name).equals(current.get(name)))
          .forEach(name -> changed.add(part + "." + name));
    }
    return changed;
  }
}
