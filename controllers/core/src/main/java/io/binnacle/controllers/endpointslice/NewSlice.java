package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.ManagedSlices;
import io.binnacle.controllers.pod.ServicePods;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Builds new EndpointSlices for Services.
final class NewSlice {
  /// The name of the controller in the labels of its slices.
  static final String MANAGER = "endpointslice-controller.k8s.io";

  private static final GroupVersionKind SERVICE = new GroupVersionKind("", "v1", "Service");

  private NewSlice() {}

  /// Returns a slice without endpoints and without a name, which the API server generates.
  static ObjectValue of(ObjectValue service, AddressType addressType, List<Value> ports) {
    ObjectValue metadata =
        ObjectValue.builder()
            .put("generateName", ObjectMeta.name(service) + "-")
            .put("namespace", ObjectMeta.namespace(service))
            .put("labels", labels(service))
            .put(
                "ownerReferences",
                ListValue.of(OwnerReference.controller(SERVICE, service).toValue()))
            .build();
    return ObjectValue.builder()
        .put("apiVersion", "discovery.k8s.io/v1")
        .put("kind", "EndpointSlice")
        .put("metadata", metadata)
        .put("addressType", addressType.text())
        .put("endpoints", ListValue.empty())
        .put("ports", new ListValue(ports))
        .build();
  }

  /// Returns the labels of the Service and those by which its slices are found.
  private static ObjectValue labels(ObjectValue service) {
    return ManagedSlices.label(
        ServicePods.labelHeadless(ObjectMeta.labels(service), service),
        MANAGER,
        ObjectMeta.name(service));
  }
}
