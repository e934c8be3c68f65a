package io.binnacle.cluster.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The disk space that scheduled backups may take from the store.
///
/// They get a quarter of the space that would be free without them. A backup is about as large as
/// the data, so this leaves at least three times the data, which the store needs for its snapshots
/// and its log ([StoreCapacity]).
public final class BackupBudget {
  private static final Logger LOG = LoggerFactory.getLogger(BackupBudget.class);
  private static final int SHARE_DIVISOR = 4;

  private final BackupSchedule schedule;
  private final Supplier<OptionalLong> freeBytes;
  private final Clock clock;

  /// @param freeBytes measures the free space of the store's disk; empty if the backups are on
  ///   another one
  public BackupBudget(BackupSchedule schedule, Supplier<OptionalLong> freeBytes, Clock clock) {
    this.schedule = schedule;
    this.freeBytes = freeBytes;
    this.clock = clock;
  }

  /// Removes the backups that exceed the budget since the store or other files have grown. Needs no
  /// store, which may be down for lack of space.
  public void giveWay() {
    try {
      List<Path> backups = removable();
      OptionalLong free = backups.isEmpty() ? OptionalLong.empty() : freeBytes.get();
      if (free.isPresent()) {
        remove(backups, surplus(sizes(backups), 0, free.getAsLong()).orElse(backups.size() - 1));
      }
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("cannot check the size of the backups; retrying");
    }
  }

  /// @throws IOException if a new backup of this size would exceed the budget
  void makeRoom(long size) throws IOException {
    OptionalLong free = freeBytes.get();
    if (free.isEmpty()) {
      return;
    }
    List<Path> backups = removable();
    OptionalInt surplus = surplus(sizes(backups), size, free.getAsLong());
    if (surplus.isEmpty()) {
      throw new IOException(
          ("a backup of about %d MiB would leave too little of the free %d MiB for the store; free"
                  + " disk space, or set --backup-dir to another disk")
              .formatted(Math.ceilDiv(size, 1 << 20), free.getAsLong() >> 20));
    }
    remove(backups, surplus.getAsInt());
  }

  /// Includes the backups from before a restore or recovery, which would otherwise keep their space
  /// forever. In a directory that the administrator has chosen, only `--backup-keep` removes any.
  private List<Path> removable() throws IOException {
    return schedule.isInDataDirectory()
        ? BackupDirectory.allIn(schedule.directory(), clock.instant())
        : List.of();
  }

  private static List<Long> sizes(List<Path> files) throws IOException {
    List<Long> sizes = new ArrayList<>();
    for (Path file : files) {
      sizes.add(Files.size(file));
    }
    return sizes;
  }

  private static void remove(List<Path> backups, int count) throws IOException {
    for (Path old : backups.subList(0, count)) {
      Files.delete(old);
      LOG.atInfo()
          .addKeyValue("file", old)
          .log("removed an old backup to leave space for the store");
    }
  }

  /// Returns how many of the oldest backups must go so that the others fit, along with a new one.
  /// The newest always stays.
  ///
  /// @param sizes the sizes of the existing backups, the oldest first
  /// @param newBytes the size of the new backup; 0 for none
  /// @return empty if they do not fit even then
  private static OptionalInt surplus(List<Long> sizes, long newBytes, long freeBytes) {
    long existing = sizes.stream().mapToLong(Long::longValue).sum();
    long needed = existing + newBytes;
    for (int removed = 0; ; removed++) {
      if (needed <= (freeBytes + existing) / SHARE_DIVISOR) {
        return OptionalInt.of(removed);
      }
      if (removed >= sizes.size() - 1) {
        return OptionalInt.empty();
      }
      needed -= sizes.get(removed);
    }
  }
}
