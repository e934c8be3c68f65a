package io.binnacle.controllers.nodelifecycle;

import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.coordination.v1.Lease;
import java.util.Optional;
import java.util.function.Function;

/// The Leases that kubelets renew as their heartbeats.
///
/// @param isVerified whether a Lease is read again before its node counts as failed
record NodeLeases(Function<ObjectKey, Optional<Lease>> informer, boolean isVerified) {
  static final String NAMESPACE = "kube-node-lease";

  /// Times that are only compared stay text.
  static Optional<String> renewal(Optional<Lease> lease) {
    return lease.flatMap(present -> present.spec().json().text("renewTime"));
  }

  /// Whether a node has sent a heartbeat that the informer has not received yet. Otherwise an
  /// informer that lags would make healthy nodes look failed.
  boolean hasUnseenRenewal(String node, TypedClient client) throws ApiFailure {
    if (!isVerified) {
      return false;
    }
    ObjectKey key = new ObjectKey(NAMESPACE, node);
    Optional<String> seen = renewal(informer.apply(key));
    Optional<String> stored = renewal(client.fetch(Lease.TYPE, key));
    return stored.isPresent() && !stored.equals(seen);
  }
}
