package io.binnacle.server.storage;

import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import java.util.ArrayList;
import java.util.List;

/// Stops the start of a server whose release does not fit its store.
public final class FeatureCheck {
  private FeatureCheck() {}

  /// Checks that this release knows all features in use, which a later one may have enabled.
  ///
  /// @param storage a started store
  public static void requireKnown(StorageBackend storage)
      throws SpiException, InterruptedException {
    List<String> unknown =
        new ArrayList<>(StoreRetries.whileUnavailable(new ClusterFeatures(storage)::inUse));
    unknown.removeAll(ThisRelease.get().features());
    if (!unknown.isEmpty()) {
      throw new StartException(
          ErrorKind.CALLER,
          "--data-dir: the store uses features that this release does not support ("
              + String.join(", ", unknown)
              + "); start the newer release again, or restore a backup from before the upgrade");
    }
  }
}
