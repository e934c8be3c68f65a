package io.binnacle.settings.server;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cluster.release.RealNodeVersions;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.server.storage.VersionHint;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.Optional;

/// Predicts the Kubernetes version of a server's store, which decides what is served, but opens
/// only after the server is wired. A server whose prediction was wrong wires itself again.
public final class ExpectedVersion {

  private ExpectedVersion() {}

  /// An API, and manifests that were checked against it.
  record Choice(KubernetesApi api, StartupManifests manifests) {}

  /// Whether the server is certain to start with an empty store.
  private static boolean startsEmpty(Configuration configuration) throws SpiException {
    return EnabledExtensions.LOCAL_STORES.contains(configuration.text(Setting.STORE))
        && !configuration.isSet(Setting.JOIN)
        && (configuration.isTrue(Setting.EPHEMERAL) || isUnused(configuration.dataDirectory()));
  }

  private static boolean isUnused(Path data) throws SpiException {
    return !OfflineStore.exists(data) && VersionHint.read(data).isEmpty();
  }

  /// Returns the version that the store most likely has, or will get.
  public static KubernetesRelease of(Configuration configuration) throws SpiException {
    KubernetesRelease ofNewStore =
        KubernetesSettings.of(configuration).release().orElse(KubernetesRelease.DEFAULT);
    if (configuration.isTrue(Setting.EPHEMERAL) || startsEmpty(configuration)) {
      return ofNewStore;
    }
    Path data = configuration.dataDirectory();
    boolean hasCluster = configuration.isSet(Setting.JOIN) || OfflineStore.exists(data);
    return VersionHint.read(data).orElse(hasCluster ? VersionRecord.UNRECORDED : ofNewStore);
  }

  /// Returns the API of the expected version. If the settings or manifests fit only another
  /// version, which the store may have after all, returns the API of that one.
  ///
  /// @throws SpiException why they do not fit the expected version
  static Choice choose(Configuration configuration, StartupManifests manifests)
      throws SpiException {
    KubernetesRelease expected = of(configuration);
    try {
      return choice(configuration, expected, manifests);
    } catch (SpiException misfit) {
      if (startsEmpty(configuration)) {
        throw misfit;
      }
      for (KubernetesRelease other : KubernetesRelease.ALL.reversed()) {
        try {
          if (!other.equals(expected)) {
            return choice(configuration, other, manifests);
          }
        } catch (SpiException alsoMisfit) {
          misfit.addSuppressed(alsoMisfit);
        }
      }
      throw misfit;
    }
  }

  private static Choice choice(
      Configuration configuration, KubernetesRelease release, StartupManifests manifests)
      throws SpiException {
    Optional<String> realNodes = RealNodeSettings.source(configuration);
    if (realNodes.isPresent()) {
      RealNodeVersions.require(release, realNodes.get());
    }
    KubernetesSelection selection = KubernetesSettings.of(configuration);
    // KubernetesSettings.check reports the warnings.
    KubernetesApi api = BuiltInApis.of(selection.resolve(release, _ -> {}));
    return new Choice(api, manifests.checkedFor(api));
  }
}
