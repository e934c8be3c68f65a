package io.binnacle.controllers.endpointslicemirroring;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/// Matches existing slices with desired ones, so that few are created and deleted. Prefers existing
/// slices with the same ports.
final class SliceReplacement {
  /// The fields of a slice that can change; its address type cannot.
  private static final List<String> METADATA = List.of("labels", "annotations", "ownerReferences");

  private final List<ObjectValue> updated = new ArrayList<>();
  private final List<ObjectValue> existing;
  private final List<ObjectValue> desired;

  SliceReplacement(List<ObjectValue> existing, List<ObjectValue> desired) {
    this.existing = new ArrayList<>(existing);
    this.desired = new ArrayList<>(desired);
    pair(SliceReplacement::haveSamePorts);
    pair((_, _) -> true);
  }

  private void pair(BiPredicate<ObjectValue, ObjectValue> matches) {
    for (ObjectValue slice : List.copyOf(desired)) {
      existing.stream()
          .filter(old -> old.text("addressType").equals(slice.text("addressType")))
          .filter(old -> matches.test(old, slice))
          .findFirst()
          .ifPresent(
              old -> {
                existing.remove(old);
                desired.remove(slice);
                ObjectValue changed = withContents(old, slice);
                if (!changed.equals(old)) {
                  updated.add(withGenerateName(changed, old, slice));
                }
              });
    }
  }

  private static boolean haveSamePorts(ObjectValue slice, ObjectValue other) {
    return Set.copyOf(slice.objects("ports")).equals(Set.copyOf(other.objects("ports")));
  }

  private static ObjectValue withContents(ObjectValue old, ObjectValue slice) {
    ObjectValue changed = old.with("endpoints", new ListValue(slice.items("endpoints")));
    if (!haveSamePorts(old, slice)) {
      changed = changed.with("ports", new ListValue(slice.items("ports")));
    }
    for (String field : METADATA) {
      ObjectValue current = changed;
      changed =
          slice
              .at("metadata", field)
              .map(value -> current.withAt(value, "metadata", field))
              .orElseGet(() -> current.withoutAt("metadata", field));
    }
    return changed;
  }

  /// Kubernetes drops the field in an update, unless it reuses the slice for other ports.
  private static ObjectValue withGenerateName(
      ObjectValue changed, ObjectValue old, ObjectValue slice) {
    return slice
        .at("metadata", "generateName")
        .filter(_ -> !haveSamePorts(old, slice))
        .map(prefix -> changed.withAt(prefix, "metadata", "generateName"))
        .orElseGet(() -> changed.withoutAt("metadata", "generateName"));
  }

  /// Returns the new slices.
  List<ObjectValue> created() {
    return List.copyOf(desired);
  }

  /// Returns the existing slices whose contents change.
  List<ObjectValue> updated() {
    return List.copyOf(updated);
  }

  /// Returns the existing slices that are not needed any more.
  List<ObjectValue> deleted() {
    return List.copyOf(existing);
  }
}
