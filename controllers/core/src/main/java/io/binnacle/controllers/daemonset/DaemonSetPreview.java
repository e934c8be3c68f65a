package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.core.v1.Pod;

/// What the controller would create for a DaemonSet, for checks without a cluster.
public record DaemonSetPreview(DaemonSet daemonSet) {
  public ControllerRevision revision() {
    return RevisionHistory.longestRevisionOf(daemonSet, daemonSet.spec().template(), DaemonPod.HASH)
        .object();
  }

  public Pod pod(String node) {
    String hash = revision().label(DaemonPod.HASH).orElseThrow();
    return DaemonPod.withNode(DaemonPod.of(daemonSet, hash), node);
  }
}
