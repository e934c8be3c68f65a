package io.binnacle.apimachinery.apply;

import io.binnacle.spi.model.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The fields that an apply changes although other managers own them.
///
/// @param byManager the fields that each manager owns; a set may be empty
record FieldConflicts(Map<ManagerId, FieldSet> byManager) {
  boolean isEmpty() {
    return byManager.values().stream().allMatch(FieldSet::isEmpty);
  }

  FieldConflicts minus(FieldSet fields) {
    Map<ManagerId, FieldSet> rest = new HashMap<>(byManager);
    rest.replaceAll((_, owned) -> owned.minus(fields));
    return new FieldConflicts(rest);
  }

  /// Returns the 409 Conflict with a cause for each field, worded as kube-apiserver words it.
  Status status() {
    List<Status.Cause> causes = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    new TreeMap<>(byManager)
        .forEach(
            (manager, fields) -> {
              if (!fields.isEmpty()) {
                lines.add("conflicts with " + manager.describe() + ":");
              }
              for (String path : fields.paths()) {
                lines.add("- " + path);
                causes.add(
                    new Status.Cause(
                        "FieldManagerConflict", "conflict with " + manager.describe(), path));
              }
            });
    String summary =
        causes.size() == 1
            ? "1 conflict: " + causes.getFirst().message() + ": " + causes.getFirst().field()
            : causes.size() + " conflicts: " + String.join("\n", lines);
    Status.Details details = new Status.Details("", "", "", "", causes, 0);
    return new Status(409, "Conflict", "Apply failed with " + summary, Optional.of(details));
  }
}
