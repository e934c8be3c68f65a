package io.binnacle.benchmarks.sweep;

import io.binnacle.benchmarks.load.ControlPlane;
import io.binnacle.benchmarks.load.ProcessUsage;
import java.util.List;

/// A control plane that the sweep measures.
///
/// @param etcdPort serves the etcd API without TLS
/// @param database the processes of an external store
record MeasuredControlPlane(
    ControlPlane plane, int etcdPort, boolean isUpstream, List<ProcessHandle> database) {
  double cpuMillis() {
    return plane.cpuMillis() + database.stream().mapToDouble(ProcessUsage::cpuMillis).sum();
  }
}
