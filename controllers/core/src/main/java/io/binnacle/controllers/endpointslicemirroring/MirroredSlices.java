package io.binnacle.controllers.endpointslicemirroring;

import io.binnacle.controllers.meta.IpText;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.EndpointSubsets;
import io.binnacle.controllers.pod.ManagedSlices;
import io.binnacle.controllers.pod.TriggerTimes;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The EndpointSlices that have the same contents as Endpoints: for each subset one for its IPv4
/// addresses and one for its IPv6 addresses.
///
/// @param slices slices without names, none of them empty
/// @param skipped the number of addresses beyond the maximum
record MirroredSlices(List<ObjectValue> slices, int skipped) {
  /// The name of the controller in the labels of its slices.
  static final String MANAGER = "endpointslicemirroring-controller.k8s.io";

  private static final GroupVersionKind ENDPOINTS = new GroupVersionKind("", "v1", "Endpoints");

  /// An annotation of kubectl that describes only the Endpoints.
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  /// @param capacity the maximum number of addresses of a subset
  static MirroredSlices of(ObjectValue endpoints, int capacity) {
    List<ObjectValue> slices = new ArrayList<>();
    int skipped = 0;
    for (ObjectValue subset : EndpointSubsets.pack(endpoints.objects("subsets"))) {
      List<ObjectValue> endpointsOfSubset =
          Stream.concat(
                  subset.objects("addresses").stream()
                      .map(address -> endpoint(address, /* isReady= */ true)),
                  subset.objects("notReadyAddresses").stream()
                      .map(address -> endpoint(address, /* isReady= */ false)))
              .toList();
      List<ObjectValue> mirrored =
          endpointsOfSubset.subList(0, Math.min(capacity, endpointsOfSubset.size()));
      skipped += endpointsOfSubset.size() - mirrored.size();
      for (boolean ipv6 : new boolean[] {false, true}) {
        List<ObjectValue> family =
            mirrored.stream().filter(endpoint -> isIpv6(endpoint) == ipv6).toList();
        if (!family.isEmpty()) {
          slices.add(slice(endpoints, ipv6 ? "IPv6" : "IPv4", family, subset));
        }
      }
    }
    return new MirroredSlices(slices, skipped);
  }

  private static ObjectValue endpoint(ObjectValue address, boolean isReady) {
    ObjectValue.Builder endpoint =
        ObjectValue.builder()
            .put(
                "addresses",
                ListValue.of(Value.of(IpText.canonical(address.text("ip").orElse("")))))
            .put("conditions", ObjectValue.of("ready", Value.of(isReady)));
    for (String field : new String[] {"hostname", "targetRef", "nodeName"}) {
      address.get(field).ifPresent(value -> endpoint.put(field, value));
    }
    return endpoint.build();
  }

  private static boolean isIpv6(ObjectValue endpoint) {
    return endpoint.texts("addresses").getFirst().contains(":");
  }

  private static ObjectValue slice(
      ObjectValue endpoints, String addressType, List<ObjectValue> contents, ObjectValue subset) {
    List<Value> ports = new ArrayList<>();
    for (ObjectValue port : subset.objects("ports")) {
      ports.add(port.with("name", Value.of(port.text("name").orElse(""))));
    }
    return ObjectValue.builder()
        .put("apiVersion", "discovery.k8s.io/v1")
        .put("kind", "EndpointSlice")
        .put("metadata", metadata(endpoints))
        .put("addressType", addressType)
        .put("endpoints", new ListValue(List.copyOf(contents)))
        .put("ports", new ListValue(ports))
        .build();
  }

  private static ObjectValue metadata(ObjectValue endpoints) {
    ObjectValue annotations =
        endpoints
            .object("metadata", "annotations")
            .orElse(ObjectValue.empty())
            .without(TriggerTimes.ANNOTATION)
            .without(LAST_APPLIED);
    ObjectValue.Builder metadata =
        ObjectValue.builder()
            .put("generateName", ObjectMeta.name(endpoints) + "-")
            .put("namespace", ObjectMeta.namespace(endpoints))
            .put(
                "labels",
                ManagedSlices.label(
                    ObjectMeta.labels(endpoints), MANAGER, ObjectMeta.name(endpoints)));
    if (!annotations.isEmpty()) {
      metadata.put("annotations", annotations);
    }
    return metadata
        .put(
            "ownerReferences",
            ListValue.of(OwnerReference.controller(ENDPOINTS, endpoints).toValue()))
        .build();
  }
}
