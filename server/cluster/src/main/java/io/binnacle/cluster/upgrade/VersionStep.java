package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.hash.HashTables;
import java.util.Set;

/// A requested change of the Kubernetes version by one minor release.
///
/// @param ignoredServers the servers that may be down, or have flags that do not fit `to`
/// @param ignoresKubeletSkew whether kubelets may be outside the version skew policy
record VersionStep(
    KubernetesRelease from,
    KubernetesRelease to,
    Set<String> ignoredServers,
    boolean ignoresKubeletSkew) {
  VersionStep {
    ignoredServers = HashTables.setOf(ignoredServers);
  }

  boolean isUpgrade() {
    return to.minorsAfter(from) > 0;
  }
}
