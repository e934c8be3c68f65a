package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.FieldChange;
import io.binnacle.apimachinery.diff.FieldChange.Step;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Infers from `managedFields` which field manager made a change. The API records none for
/// deletions and bindings, nor for an update that only removes fields.
final class ChangeAuthor {
  /// Fits the longest annotation key. A name is copied for each change and each manager, so longer
  /// ones are not looked up.
  private static final int MAX_NAME_LENGTH = 320;

  private ChangeAuthor() {}

  /// Returns the manager's entry in `after`.
  static Optional<ObjectValue> find(
      ObjectValue before, ObjectValue after, List<FieldChange> changes) {
    Set<List<String>> unchanged =
        entries(before).map(ChangeAuthor::identityAndTime).collect(Collectors.toSet());
    // Times have whole seconds, so a second write within one leaves its entry's time as it was.
    return entries(after)
        .filter(entry -> !unchanged.contains(identityAndTime(entry)))
        .findFirst()
        .or(
            () ->
                entries(after)
                    .filter(
                        entry ->
                            changes.stream()
                                .anyMatch(
                                    change -> !change.isRemoval() && owns(entry, change.path())))
                    .max(Comparator.comparing(entry -> entry.text("time").orElse(""))));
  }

  /// Returns the manager that has written a field of the status.
  static Optional<String> ofStatusField(ObjectValue object, String name) {
    return only(
        entries(object).filter(entry -> entry.at("fieldsV1", "f:status", "f:" + name).isPresent()));
  }

  /// Returns the manager of the status, unless there are several.
  static Optional<String> ofStatus(ObjectValue object) {
    return only(entries(object).filter(entry -> entry.hasTextAt("status", "subresource")));
  }

  private static Optional<String> only(Stream<ObjectValue> entries) {
    List<String> managers =
        entries.flatMap(entry -> entry.text("manager").stream()).distinct().limit(2).toList();
    return managers.size() == 1 ? Optional.of(managers.getFirst()) : Optional.empty();
  }

  private static Stream<ObjectValue> entries(ObjectValue object) {
    return object.objects("metadata", "managedFields").stream();
  }

  private static List<String> identityAndTime(ObjectValue entry) {
    return Stream.of("manager", "operation", "subresource", "time")
        .map(name -> entry.text(name).orElse(""))
        .toList();
  }

  /// Follows the path to its end, to a value that is owned as a whole, or to a list whose items
  /// `managedFields` identifies in another way than the path does.
  private static boolean owns(ObjectValue entry, List<Step> path) {
    Optional<ObjectValue> fields = entry.object("fieldsV1").filter(all -> !all.isEmpty());
    for (Step step : path) {
      if (fields.isEmpty() || fields.get().isEmpty()) {
        break;
      }
      if (step.name().length() > MAX_NAME_LENGTH) {
        return false;
      }
      ObjectValue owned = fields.get();
      if (!step.isItem()) {
        fields = owned.object("f:" + step.name());
        continue;
      }
      String key = "k:{\"" + step.name().split("=", 2)[0] + "\":";
      if (owned.names().stream().noneMatch(name -> name.startsWith(key))) {
        break;
      }
      fields = owned.object(key + Value.of(step.itemName()).toJson() + "}");
    }
    return fields.isPresent();
  }
}
