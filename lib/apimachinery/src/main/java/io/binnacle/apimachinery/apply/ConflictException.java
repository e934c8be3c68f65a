package io.binnacle.apimachinery.apply;

import io.binnacle.spi.model.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Thrown when an apply would change fields that other field managers own.
public final class ConflictException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient SortedMap<ManagerId, FieldSet> conflicts;

  ConflictException(Map<ManagerId, FieldSet> conflicts) {
    super("apply conflicts");
    this.conflicts = new TreeMap<>(conflicts);
  }

  /// Returns the conflicting fields by their managers.
  SortedMap<ManagerId, FieldSet> conflicts() {
    return conflicts;
  }

  /// Returns the 409 Conflict with a cause for each field, worded as kube-apiserver words it.
  public Status status() {
    List<Status.Cause> causes = new ArrayList<>();
    StringBuilder list = new StringBuilder();
    conflicts.forEach(
        (manager, fields) -> {
          list.append(list.isEmpty() ? "" : "\n")
              .append("conflicts with ")
              .append(manager.describe())
              .append(':');
          fields.forEach(
              path -> {
                String field = format(path);
                list.append("\n- ").append(field);
                causes.add(
                    new Status.Cause(
                        "FieldManagerConflict", "conflict with " + manager.describe(), field));
              });
        });
    String message =
        causes.size() == 1
            ? "Apply failed with 1 conflict: "
                + causes.getFirst().message()
                + ": "
                + causes.getFirst().field()
            : "Apply failed with " + causes.size() + " conflicts: " + list;
    return new Status(409, "Conflict", message, Optional.of(detailsWithCauses(causes)));
  }

  /// Returns details with only the causes: upstream leaves name, group and kind empty.
  private static Status.Details detailsWithCauses(List<Status.Cause> causes) {
    return new Status.Details("", "", "", "", causes, 0);
  }

  private static String format(List<PathElement> path) {
    StringBuilder text = new StringBuilder();
    path.forEach(text::append);
    return text.toString();
  }
}
