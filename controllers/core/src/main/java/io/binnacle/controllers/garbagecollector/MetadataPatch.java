package io.binnacle.controllers.garbagecollector;

import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Set;

/// Creates patches of the owners and finalizers of an object. A patch fails with a conflict if the
/// object has changed since it was read.
final class MetadataPatch {
  private static final String OWNERS = "ownerReferences";
  private static final String BLOCKS = "blockOwnerDeletion";

  private MetadataPatch() {}

  /// @param owners the uids of the owners whose references are removed
  static Patch withoutOwners(ObjectValue object, Set<String> owners) {
    return change(
        object,
        OWNERS,
        object.objects("metadata", OWNERS).stream()
            .filter(reference -> !owners.contains(reference.text("uid").orElse("")))
            .toList());
  }

  /// Sets `blockOwnerDeletion` to false where it is true, so that no owner waits for the object.
  static Patch unblockingOwners(ObjectValue object) {
    return change(
        object,
        OWNERS,
        object.objects("metadata", OWNERS).stream()
            .map(
                reference ->
                    reference.flag(BLOCKS) ? reference.with(BLOCKS, Value.of(false)) : reference)
            .toList());
  }

  static Patch withoutFinalizer(ObjectValue object, String finalizer) {
    return change(
        object,
        "finalizers",
        object.texts("metadata", "finalizers").stream()
            .filter(other -> !other.equals(finalizer))
            .map(TextValue::new)
            .toList());
  }

  private static Patch change(ObjectValue object, String field, List<? extends Value> items) {
    ObjectValue.Builder metadata = ObjectValue.builder();
    object
        .at("metadata", "resourceVersion")
        .ifPresent(version -> metadata.put("resourceVersion", version));
    metadata.put(field, items.isEmpty() ? NullValue.NULL : new ListValue(List.copyOf(items)));
    return Patch.merge(ObjectValue.of("metadata", metadata.build()));
  }
}
