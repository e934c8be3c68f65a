package io.binnacle.kinds.meta;

import io.binnacle.spi.value.ObjectValue;

/// Recognizes updates that change only fields of the garbage collector, such as finalizers. Some
/// permissions that other updates need are not required for these.
public final class GarbageCollectorFields {
  private GarbageCollectorFields() {}

  /// Whether an update changes only these fields (`IsOnlyMutatingGCFields` upstream).
  public static boolean onlyTheseChange(ObjectValue old, ObjectValue object) {
    return withoutTheseFields(old).equals(withoutTheseFields(object));
  }

  private static ObjectValue withoutTheseFields(ObjectValue object) {
    return object
        .withoutAt("metadata", "ownerReferences")
        .withoutAt("metadata", "finalizers")
        .withoutAt("metadata", "selfLink")
        .withoutAt("metadata", "managedFields");
  }
}
