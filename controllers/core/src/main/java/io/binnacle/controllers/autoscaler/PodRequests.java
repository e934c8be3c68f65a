package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the resource requests of pods. Utilization is a percentage of them.
final class PodRequests {
  private PodRequests() {}

  /// Returns the requests in thousandths by the names of the pods.
  ///
  /// @param container restricts the requests to this container; empty for all containers
  /// @throws SpiException when a container has no request
  static Map<String, Long> of(List<ObjectValue> pods, String resource, Optional<String> container)
      throws SpiException {
    Map<String, Long> requests = new HashMap<>();
    for (ObjectValue pod : pods) {
      boolean isPodLevel =
          container.isEmpty() && !ResourceList.at(pod, "spec", "resources", "requests").isEmpty();
      requests.put(
          ObjectMeta.name(pod),
          isPodLevel ? ofPod(pod, resource) : ofContainers(pod, resource, container));
    }
    return requests;
  }

  /// With any pod-level request, the overhead counts too, and a container may have no request.
  private static long ofPod(ObjectValue pod, String resource) throws SpiException {
    ResourceList requests =
        PodResources.of(pod).requests().plus(ResourceList.at(pod, "spec", "overhead"));
    return PodMetric.milli(requests.toValue().get(resource))
        .orElseThrow(
            () ->
                MetricFailure.of(
                    "missing pod-level request for %s in Pod %s"
                        .formatted(resource, ObjectMeta.name(pod))));
  }

  private static long ofContainers(ObjectValue pod, String resource, Optional<String> container)
      throws SpiException {
    long sum = 0;
    boolean isFound = false;
    for (ObjectValue candidate : Pods.containersAndSidecars(pod)) {
      String name = candidate.text("name").orElse("");
      if (container.isEmpty() || container.get().equals(name)) {
        isFound = true;
        sum +=
            PodMetric.milli(candidate.at("resources", "requests", resource))
                .orElseThrow(
                    () ->
                        MetricFailure.of(
                            "missing request for %s in container %s of Pod %s"
                                .formatted(resource, name, ObjectMeta.name(pod))));
      }
    }
    if (!isFound) {
      throw MetricFailure.of(
          "container %s not found in Pod %s".formatted(container.orElse(""), ObjectMeta.name(pod)));
    }
    return sum;
  }
}
