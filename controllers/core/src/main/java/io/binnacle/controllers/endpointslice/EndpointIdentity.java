package io.binnacle.controllers.endpointslice;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Identifies an endpoint by its addresses, its hostname and its pod. An endpoint stays in its
/// slice when only its conditions or its topology change.
record EndpointIdentity(
    List<Value> addresses,
    Optional<String> hostname,
    Optional<String> podNamespace,
    Optional<String> podName) {

  static EndpointIdentity of(ObjectValue endpoint) {
    return new EndpointIdentity(
        endpoint.items("addresses"),
        endpoint.text("hostname"),
        endpoint.text("targetRef", "namespace"),
        endpoint.text("targetRef", "name"));
  }
}
