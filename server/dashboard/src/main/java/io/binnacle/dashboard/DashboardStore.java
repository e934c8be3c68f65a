package io.binnacle.dashboard;

import io.binnacle.dashboard.history.Deleters;
import io.binnacle.dashboard.history.RetainedChanges;
import io.binnacle.dashboard.history.RevisionTimes;
import io.binnacle.dashboard.objects.ReadYourWrites;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.time.Clock;

/// What the dashboard reads from an open store.
public record DashboardStore(ObjectStore objects, ReadYourWrites writes, RetainedChanges changes) {

  /// @param storage the store of `objects`, which returns decrypted values
  /// @param limitsSecrets see [RetainedChanges#valuesStart]
  public static DashboardStore of(
      ObjectStore objects, StorageBackend storage, boolean limitsSecrets, Clock clock) {
    RevisionTimes times = new RevisionTimes(clock, () -> compactedRevision(storage));
    objects.onCommit(times::add);
    Deleters deleters = new Deleters();
    objects.onWritten((_, revision) -> deleters.written(revision));
    return new DashboardStore(
        objects,
        new ReadYourWrites(objects),
        new RetainedChanges(storage, times, deleters, limitsSecrets));
  }

  private static long compactedRevision(StorageBackend storage) {
    try {
      return storage.maintenance().compactedRevision();
    } catch (StorageException unavailable) {
      return 0; // All times stay until the next call.
    }
  }
}
