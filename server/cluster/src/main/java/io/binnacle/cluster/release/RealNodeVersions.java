package io.binnacle.cluster.release;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.SpiException;

/// The Kubernetes versions with which a cluster can have real nodes. Older ones are for tests and
/// hollow nodes: their kubelets need a translation from WebSocket to SPDY, which Binnacle lacks.
public final class RealNodeVersions {
  public static final KubernetesRelease OLDEST = KubernetesRelease.of("1.36");

  private RealNodeVersions() {}

  public static boolean includes(KubernetesRelease release) {
    return release.minorsAfter(OLDEST) >= 0;
  }

  /// @param source the flag, variable or key that prepares the cluster for real nodes
  /// @throws SpiException if a cluster of this version cannot have real nodes
  public static void require(KubernetesRelease release, String source) throws SpiException {
    if (!includes(release)) {
      throw SpiException.misconfigured(
          ("%s: real nodes need Kubernetes %s or later, but the cluster's version is %s, which is"
                  + " only for tests and hollow nodes; select a later version for a new cluster, or"
                  + " run \"binnacle kubernetes upgrade\" on an existing one")
              .formatted(source, OLDEST, release));
    }
  }
}
