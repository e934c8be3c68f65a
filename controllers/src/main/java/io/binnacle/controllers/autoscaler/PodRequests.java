package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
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
      Optional<Long> podRequest =
          container.isEmpty() ? request(pod.object("spec"), resource) : Optional.empty();
      requests.put(
          ObjectMeta.name(pod),
          podRequest.isPresent() ? podRequest.get() : ofContainers(pod, resource, container));
    }
    return requests;
  }

  private static Optional<Long> request(Optional<ObjectValue> holder, String resource) {
    return PodMetric.milli(holder.flatMap(found -> found.at("resources", "requests", resource)));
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
            request(Optional.of(candidate), resource)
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
