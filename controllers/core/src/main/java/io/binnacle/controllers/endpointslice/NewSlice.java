package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.common.service.ManagedSlices;
import io.binnacle.controllers.common.service.ServicePods;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.discovery.v1.EndpointPort;
import io.binnacle.views.discovery.v1.EndpointSlice;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.util.List;
import java.util.Map;

/// Builds new EndpointSlices for Services.
final class NewSlice {
  /// The name of the controller in the labels of its slices.
  static final String MANAGER = "endpointslice-controller.k8s.io";

  private NewSlice() {}

  /// Returns a slice without endpoints and without a name, which the API server generates.
  static EndpointSlice of(Service service, AddressType addressType, List<EndpointPort> ports) {
    ObjectMeta metadata =
        new ObjectMeta()
            .withGenerateName(service.name() + "-")
            .withNamespace(service.namespace())
            .withLabels(labels(service))
            .withOwnerReferences(List.of(service.asControllerRef()));
    return new EndpointSlice()
        .withMetadata(metadata)
        .withAddressType(addressType.text())
        .withEndpoints(List.of())
        .withPorts(ports);
  }

  /// Returns the labels of the Service and those by which its slices are found.
  private static Map<String, String> labels(Service service) {
    return ManagedSlices.label(
        ServicePods.labelHeadless(service.labels(), service), MANAGER, service.name());
  }
}
