package io.binnacle.doctor;

import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the Services that send calls to Pods on hollow nodes, where no program responds. For one
/// check: it reads each namespace and each Service once. Confined to one thread.
final class HollowBackends {
  private static final GroupVersionResource SLICES =
      new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");

  private final CachedObjectReader objects;
  private final Map<String, Map<String, List<ObjectValue>>> slicesByNamespace = new HashMap<>();
  private final Map<ObjectKey, Optional<String>> causes = new HashMap<>();

  HollowBackends(CachedObjectReader objects) {
    this.objects = objects;
  }

  /// Describes the hollow Pod behind a Service; empty if it has none.
  ///
  /// @param reference the `service` of a webhook or an APIService
  Optional<String> describe(ObjectValue reference) {
    return causes.computeIfAbsent(
        new ObjectKey(reference.text("namespace").orElse(""), reference.text("name").orElse("")),
        this::find);
  }

  private Optional<String> find(ObjectKey service) {
    return slicesByNamespace
        .computeIfAbsent(service.namespace(), this::slicesByService)
        .getOrDefault(service.name(), List.of())
        .stream()
        .flatMap(slice -> slice.objects("endpoints").stream())
        .filter(this::isHollowPod)
        .findFirst()
        .map(
            endpoint ->
                "its Pod %s/%s is simulated by the hollow node %s, and runs no program"
                    .formatted(
                        service.namespace(),
                        endpoint.text("targetRef", "name").orElse(""),
                        endpoint.text("nodeName").orElse("")));
  }

  private Map<String, List<ObjectValue>> slicesByService(String namespace) {
    try {
      return objects.list(SLICES, namespace).stream()
          .collect(
              Collectors.groupingBy(
                  slice ->
                      slice.text("metadata", "labels", "kubernetes.io/service-name").orElse("")));
    } catch (SpiException cacheIsNotLoaded) {
      return Map.of();
    }
  }

  private boolean isHollowPod(ObjectValue endpoint) {
    boolean isReady = !endpoint.at("conditions", "ready").equals(Optional.of(BoolValue.FALSE));
    // At a loopback address, a program on the server's machine can respond in the Pod's place.
    boolean isLoopback =
        endpoint.texts("addresses").stream()
            .anyMatch(address -> address.startsWith("127.") || address.equals("::1"));
    return isReady
        && !isLoopback
        && endpoint.hasTextAt("Pod", "targetRef", "kind")
        && endpoint.text("nodeName").filter(this::isHollowNode).isPresent();
  }

  private boolean isHollowNode(String name) {
    try {
      return objects
          .getCached(NODES, new ObjectKey("", name))
          .filter(HollowNodes::isHollow)
          .isPresent();
    } catch (SpiException storeIsUnavailable) {
      return false;
    }
  }
}
