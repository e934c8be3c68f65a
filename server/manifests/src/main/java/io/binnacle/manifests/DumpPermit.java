package io.binnacle.manifests;

import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;

/// Permits exported objects to be loaded, from the creation of a cluster until its first start has
/// loaded all manifests. Loading them skips admission, invents Nodes and removes conversion
/// webhooks, which must not happen to a cluster that is in use. The permit is a key in the store,
/// so that a start that failed can be repeated.
public final class DumpPermit {
  private static final Bytes KEY = Bytes.utf8("/binnacle/loading-dump");

  private DumpPermit() {}

  /// Must precede the first write of an object.
  public static void grantIfNew(Store store, StartupManifests manifests)
      throws StorageException, InterruptedException {
    if (manifests.objects().stream().anyMatch(ManifestObject::isExported)
        && !StoreRetries.whileUnavailable(() -> InternalKeys.hasObjects(store))) {
      StoreRetries.whileUnavailable(() -> InternalKeys.put(store, KEY, Bytes.utf8("true")));
    }
  }

  static boolean exists(Store store) throws StorageException, InterruptedException {
    return StoreRetries.whileUnavailable(() -> store.read(KEY, ReadOptions.latest()))
        .entry()
        .isPresent();
  }

  static void revoke(Store store) throws StorageException, InterruptedException {
    if (exists(store)) {
      List<Change> delete = List.of(new Change.Delete(KEY));
      StoreRetries.whileUnavailable(
          () -> store.commit(new Commit(List.of(), delete, Deadline.usual())));
    }
  }
}
