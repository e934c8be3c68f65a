package io.binnacle.server.storage;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.NonDefaultFeatures;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.release.ClusterVersion;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.storage.Store;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives a new store the specified Kubernetes version, and makes a server follow the version of its
/// store. Both steps wait for a quorum.
final class VersionCheck {

  private static final Logger LOG = LoggerFactory.getLogger(VersionCheck.class);

  private final ServerOptions options;
  private final Store store;

  VersionCheck(ServerOptions options, Store store) {
    this.options = options;
    this.store = store;
  }

  /// Must precede every other write that makes the store that of a Kubernetes cluster.
  void proposeIfNew() throws SpiException, InterruptedException {
    KubernetesRelease wanted = options.selection().release().orElse(KubernetesRelease.DEFAULT);
    boolean needsNothing =
        wanted.equals(VersionRecord.UNRECORDED) && wanted.equals(options.release());
    if (needsNothing || !StoreRetries.whileUnavailable(() -> VersionRecord.isUndecided(store))) {
      return;
    }
    if (!wanted.equals(options.release())) {
      // Settings that do not fit the version must fail while another one can still be chosen.
      options.forRelease(wanted, _ -> {});
    }
    StoreRetries.whileUnavailable(
        () -> {
          VersionRecord.propose(store, wanted);
          return wanted;
        });
  }

  /// Must precede the first use of an object.
  ///
  /// @throws VersionMismatchException if the server is wired for another version than the store's
  void requireRecorded(VersionServices versions) throws SpiException, InterruptedException {
    requireWired();
    requireSpecified();
    if (versions.register()) {
      // An upgrade that did not see the registration may have ignored this server.
      requireWired();
    }
    log();
  }

  private void requireWired() throws SpiException, InterruptedException {
    KubernetesRelease recorded =
        VersionRecord.releaseOf(StoreRetries.whileUnavailable(() -> VersionRecord.read(store)));
    if (!options.ephemeral()) {
      VersionHint.update(options.dataDirectory(), recorded);
    }
    if (!recorded.equals(options.release())) {
      throw new VersionMismatchException(recorded);
    }
  }

  /// A flag from before an upgrade or a rollback is no mistake.
  private void requireSpecified() throws SpiException, InterruptedException {
    Optional<KubernetesRelease> specified = options.selection().release();
    if (specified.isPresent()
        && !specified.get().equals(options.release())
        && !StoreRetries.whileUnavailable(
            () -> ClusterVersion.mayHaveHad(specified.get(), store))) {
      throw SpiException.misconfigured(
          "--kubernetes-version: is %s, but the cluster has Kubernetes %s; remove the setting, and change the version with \"binnacle kubernetes upgrade\" or \"rollback\", or use a new data directory"
              .formatted(specified.get(), options.release()));
    }
  }

  private void log() {
    KubernetesFeatures features = options.features();
    LOG.atInfo()
        .addKeyValue("version", features.version().gitVersion())
        .addKeyValue("featureGates", String.join(",", NonDefaultFeatures.gates(features)))
        .addKeyValue("disabledApis", String.join(",", NonDefaultFeatures.disabledApis(features)))
        .log("serving Kubernetes");
  }
}
