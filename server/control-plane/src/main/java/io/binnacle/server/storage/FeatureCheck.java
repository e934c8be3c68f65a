package io.binnacle.server.storage;

import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.cluster.release.Feature;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.StorageBackend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Stops the start of a server whose release does not fit its store, or whose settings do not fit
/// the releases of the other members.
public final class FeatureCheck {
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final StorageBackend storage;
  private final ClusterFeatures features;
  private final Consumer<String> stage;

  /// @param storage a started store
  /// @param stage is told what the start waits for
  public FeatureCheck(StorageBackend storage, Consumer<String> stage) {
    this.storage = storage;
    this.features = new ClusterFeatures(storage);
    this.stage = stage;
  }

  /// Checks that this release knows all features in use, which a later one may have turned on.
  public void requireKnown() throws SpiException, InterruptedException {
    List<String> unknown = new ArrayList<>(StoreRetries.whileUnavailable(features::inUse));
    unknown.removeAll(ThisRelease.get().features());
    if (!unknown.isEmpty()) {
      throw new StartException(
          ErrorKind.CALLER,
          "--data-dir: the store uses features that this release does not support ("
              + String.join(", ", unknown)
              + "); start the newer release again, or restore a backup from before the upgrade");
    }
  }

  /// Returns when this server may use a feature. Before the first use in a cluster, waits for a
  /// quorum and until every member has told its release.
  ///
  /// @param source the setting that asks for the feature, for the message
  /// @throws StartException when a member does not know the feature
  public void turnOn(Feature feature, String source) throws SpiException, InterruptedException {
    if (storage.membership().isEmpty()) {
      return;
    }
    while (!StoreRetries.whileUnavailable(() -> features.isInUse(feature))) {
      // Only a member that has caught up knows who the others are.
      var _ =
          StoreRetries.whileUnavailable(() -> storage.store().revision(Consistency.LINEARIZABLE));
      if (features.isInUse(feature)) {
        return;
      }
      ClusterFeatures.Obstacles obstacles = features.obstacles(feature);
      Optional<String> refusal = obstacles.refusal();
      if (refusal.isPresent()) {
        throw new StartException(ErrorKind.CALLER, source + ": " + refusal.get());
      }
      if (obstacles.silent().isEmpty()) {
        recordUse(feature);
        return;
      }
      stage.accept(
          source
              + ": waiting to learn the release of "
              + String.join(", ", obstacles.silent())
              + "; start or remove the member, or start this server without the feature "
              + feature.id());
      Thread.sleep(PAUSE);
    }
  }

  private void recordUse(Feature feature) throws SpiException, InterruptedException {
    var _ =
        StoreRetries.whileUnavailable(
            () -> {
              features.recordUse(feature);
              return feature;
            });
  }
}
