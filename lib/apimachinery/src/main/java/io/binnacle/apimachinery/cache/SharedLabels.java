package io.binnacle.apimachinery.cache;

import io.binnacle.spi.value.ObjectValue;
import org.jspecify.annotations.Nullable;

/// Caches labels, so that objects with the same labels share them in memory, such as the pods of a
/// Deployment.
///
/// The hash decides the slot. New labels replace those in their slot. Thread-safe: after a race,
/// equal labels are only in memory twice.
public final class SharedLabels {
  private static final int SLOTS = 4096;

  /// A slot outlives the objects that have its labels, so it must be small.
  private static final int MAX_LABELS = 32;

  private static final @Nullable ObjectValue[] LABELS = new ObjectValue[SLOTS];

  private SharedLabels() {}

  /// Returns the cached labels that equal these; caches these if there are none.
  public static ObjectValue share(ObjectValue labels) {
    if (labels.isEmpty()) {
      return ObjectValue.empty();
    }
    if (labels.size() > MAX_LABELS) {
      return labels;
    }
    int hash = labels.hashCode();
    int slot = (hash ^ (hash >>> 12)) & (SLOTS - 1);
    ObjectValue cached = LABELS[slot];
    // These may have another order, which does not matter to selectors.
    if (cached != null && cached.equals(labels)) {
      return cached;
    }
    LABELS[slot] = labels;
    return labels;
  }
}
