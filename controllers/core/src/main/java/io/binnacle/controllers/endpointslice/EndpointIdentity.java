package io.binnacle.controllers.endpointslice;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.views.discovery.v1.Endpoint;
import java.util.List;
import java.util.Optional;

/// Identifies an endpoint by its addresses, its hostname and its pod. An endpoint stays in its
/// slice when only its conditions or its topology change.
record EndpointIdentity(
    List<String> addresses, Optional<String> hostname, String podNamespace, String podName) {

  static EndpointIdentity of(Endpoint endpoint) {
    return new EndpointIdentity(
        endpoint.addresses(),
        endpoint.hostname(),
        endpoint.targetRef().namespace(),
        endpoint.targetRef().name());
  }

  @Override
  public int hashCode() {
    return SeededHash.of(addresses, hostname.orElse(""), podNamespace, podName);
  }
}
