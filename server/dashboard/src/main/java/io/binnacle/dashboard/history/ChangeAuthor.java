package io.binnacle.dashboard.history;

import io.binnacle.spi.value.ObjectValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Infers from `managedFields` which field manager made a change. The API records none for
/// deletions and bindings.
final class ChangeAuthor {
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
                    .filter(entry -> changes.stream().anyMatch(change -> owns(entry, change)))
                    .max(Comparator.comparing(entry -> entry.text("time").orElse(""))));
  }

  private static Stream<ObjectValue> entries(ObjectValue object) {
    return object.objects("metadata", "managedFields").stream();
  }

  private static List<String> identityAndTime(ObjectValue entry) {
    return Stream.of("manager", "operation", "subresource", "time")
        .map(name -> entry.text(name).orElse(""))
        .toList();
  }

  /// Follows the path to its end, to a value that is owned as a whole, or to the first list.
  private static boolean owns(ObjectValue entry, FieldChange change) {
    Optional<ObjectValue> fields = entry.object("fieldsV1").filter(all -> !all.isEmpty());
    for (FieldChange.Step step : change.path()) {
      if (step.isItem() || fields.isEmpty() || fields.get().isEmpty()) {
        break;
      }
      fields = fields.get().object("f:" + step.name());
    }
    return fields.isPresent();
  }
}
