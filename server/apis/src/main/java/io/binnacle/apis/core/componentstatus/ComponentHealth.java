package io.binnacle.apis.core.componentstatus;

import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.coordination.v1.Lease;
import io.binnacle.views.coordination.v1.LeaseSpec;
import java.util.List;
import java.util.Optional;

/// Checks the components of the control plane. The built-in controllers and scheduler have no ports
/// to probe, so a program counts as healthy while its leader election Lease is held.
record ComponentHealth(ApiDependencies server) {
  private static final String STORE = "etcd-0";

  static final List<String> NAMES = List.of(STORE, "controller-manager", "scheduler");

  /// Returns why one of [#NAMES] is unhealthy; empty if it is healthy.
  Optional<String> problemOf(String component) {
    if (component.equals(STORE)) {
      return server.storeProblem().get();
    }
    ObjectKey key = new ObjectKey("kube-system", "kube-" + component);
    // The cache also responds while the store is unavailable.
    boolean isHeld =
        server
            .find(Lease.TYPE.resource(), key, ResourceVersions.CACHED)
            .filter(lease -> isHeld(Lease.of(lease.value()).spec()))
            .isPresent();
    return isHeld ? Optional.empty() : Optional.of("no leader holds the Lease " + key);
  }

  private boolean isHeld(LeaseSpec lease) {
    return !lease.holderIdentity().orElse("").isEmpty()
        && lease
            .renewTime()
            .map(renewed -> renewed.plusSeconds(lease.leaseDurationSeconds().orElse(0)))
            .filter(server.clock().instant()::isBefore)
            .isPresent();
  }
}
