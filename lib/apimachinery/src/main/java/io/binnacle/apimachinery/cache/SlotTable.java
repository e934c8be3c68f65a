package io.binnacle.apimachinery.cache;

import org.jspecify.annotations.Nullable;

/// A cache for lookups that happen many times in each request. A hash decides the slot, and a new
/// entry replaces the one in its slot, so lookups stay fast whatever keys clients choose.
///
/// Thread-safe without locks, if the entries are immutable: a race only causes a miss.
public final class SlotTable<E> {
  private final @Nullable Object[] slots;

  /// @param size a power of two
  public SlotTable(int size) {
    this.slots = new Object[size];
  }

  /// Returns the entry in the slot of a hash. The caller must check that it is the right one.
  @SuppressWarnings("unchecked")
  public @Nullable E candidate(int hash) {
    return (E) slots[slot(hash)];
  }

  public void put(int hash, E entry) {
    slots[slot(hash)] = entry;
  }

  public int slot(int hash) {
    return (hash ^ (hash >>> 9) ^ (hash >>> 18)) & (slots.length - 1);
  }
}
