package io.binnacle.doctor;

import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.kinds.localprocess.PodPorts;
import io.binnacle.kinds.localprocess.WorkloadRef;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the Services that send calls to Pods on hollow nodes, where no program responds. For one
/// check: it reads each Service once. Confined to one thread.
final class HollowBackends {
  private static final GroupVersionResource SLICES =
      new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");

  private final CachedObjectReader objects;
  private final LocalProcesses processes;
  private final Map<String, Map<String, List<ObjectValue>>> slicesByNamespace = new HashMap<>();
  private final Map<ObjectKey, Optional<Pod>> byService = new HashMap<>();

  HollowBackends(CachedObjectReader objects, LocalProcesses processes) {
    this.objects = objects;
    this.processes = processes;
  }

  static String cause(Pod pod) {
    return "its Pod %s/%s is simulated by the hollow node %s, and runs no program"
        .formatted(pod.namespace(), pod.name(), pod.spec().nodeName());
  }

  static String remedy(Pod pod) {
    return "run its program on your machine with \"" + WorkloadRef.of(pod).runCommand() + "\"";
  }

  /// Returns a hollow Pod behind a Service; empty if a real Pod or a local process gets the calls.
  ///
  /// @param reference the `service` of a webhook or an APIService
  Optional<Pod> of(ObjectValue reference) {
    return byService.computeIfAbsent(key(reference), this::find);
  }

  Optional<Pod> ofWebhook(ObjectValue reference) {
    return processes.redirects().containsKey(key(reference)) ? Optional.empty() : of(reference);
  }

  private static ObjectKey key(ObjectValue reference) {
    return new ObjectKey(reference.text("namespace").orElse(""), reference.text("name").orElse(""));
  }

  private Optional<Pod> find(ObjectKey service) {
    List<ObjectValue> endpoints =
        slicesByNamespace
            .computeIfAbsent(service.namespace(), this::slicesByService)
            .getOrDefault(service.name(), List.of())
            .stream()
            .flatMap(slice -> slice.objects("endpoints").stream())
            .toList();
    // A Pod that waits for its certificate has no endpoint. Clusters of real nodes are spared the
    // search.
    boolean isSuspect =
        endpoints.isEmpty()
            ? isHollowNode(HollowNodes.name(0))
            : endpoints.stream().allMatch(each -> isHollowNode(each.text("nodeName").orElse("")));
    List<Pod> pods = isSuspect ? selectedPods(service) : List.of();
    return pods.stream().anyMatch(processes::runIn)
        ? Optional.empty()
        : pods.stream().filter(pod -> isHollowNode(pod.spec().nodeName())).findFirst();
  }

  private List<Pod> selectedPods(ObjectKey key) {
    try {
      Service service =
          objects.getCached(Service.TYPE.resource(), key).map(Service::of).orElseGet(Service::new);
      return objects.list(Pod.TYPE.resource(), key.namespace()).stream()
          .map(Pod::of)
          .filter(pod -> Pods.isActive(pod) && PodPorts.selects(service, pod))
          .toList();
    } catch (SpiException cacheIsNotLoaded) {
      return List.of();
    }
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

  private boolean isHollowNode(String name) {
    try {
      return !name.isEmpty()
          && objects
              .getCached(GroupVersionResource.core("nodes"), new ObjectKey("", name))
              .filter(HollowNodes::isHollow)
              .isPresent();
    } catch (SpiException storeIsUnavailable) {
      return false;
    }
  }
}
