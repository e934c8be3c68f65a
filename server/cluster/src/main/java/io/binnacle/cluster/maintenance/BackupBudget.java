package io.binnacle.cluster.maintenance;

import java.util.List;
import java.util.OptionalInt;

/// The disk space that scheduled backups may take from the store.
///
/// They get a quarter of the space that would be free without them. A backup is about as large as
/// the data, so this leaves at least three times the data, which the store needs for its snapshots
/// and its log ([StoreCapacity]).
final class BackupBudget {
  private static final int SHARE_DIVISOR = 4;

  private BackupBudget() {}

  /// @param backupBytes the size of the backups, with one that is yet to be written
  /// @param spaceBytes the free space plus that of the existing backups
  static boolean fits(long backupBytes, long spaceBytes) {
    return backupBytes <= spaceBytes / SHARE_DIVISOR;
  }

  /// Returns how many of the oldest backups must go so that the others fit, along with a new one.
  /// The newest always stays.
  ///
  /// @param sizes the sizes of the existing backups, the oldest first
  /// @param newBytes the size of the new backup; 0 for none
  /// @return empty if they do not fit even then
  static OptionalInt surplus(List<Long> sizes, long newBytes, long freeBytes) {
    long existing = sizes.stream().mapToLong(Long::longValue).sum();
    long needed = existing + newBytes;
    for (int removed = 0; ; removed++) {
      if (fits(needed, freeBytes + existing)) {
        return OptionalInt.of(removed);
      }
      if (removed >= sizes.size() - 1) {
        return OptionalInt.empty();
      }
      needed -= sizes.get(removed);
    }
  }
}
