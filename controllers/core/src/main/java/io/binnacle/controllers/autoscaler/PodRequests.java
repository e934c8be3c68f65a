package io.binnacle.controllers.autoscaler;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads the resource requests of pods. Utilization is a percentage of them.
final class PodRequests {
  private PodRequests() {}

  /// Returns the requests in thousandths by the names of the pods.
  ///
  /// @param container restricts the requests to this container; empty for all containers
  /// @throws SpiException when a container has no request
  static Map<String, Long> of(
      List<Pod> pods, String resource, String container, KubernetesVersion version)
      throws SpiException {
    Map<String, Long> requests = new HashMap<>();
    for (Pod pod : pods) {
      Map<String, Quantity> ofPod =
          container.isEmpty() ? pod.spec().resources().requests() : Map.of();
      boolean isPodLevel =
          !ofPod.isEmpty() && !VersionChange.HPA_POD_LEVEL_REQUEST_ONLY.isIn(version);
      if (!isPodLevel && ofPod.containsKey(resource)) {
        requests.put(pod.name(), PodMetric.milli(ofPod.get(resource)));
        continue;
      }
      requests.put(
          pod.name(),
          isPodLevel ? ofPod(pod, resource) : ofContainers(pod, resource, container, version));
    }
    return requests;
  }

  /// With any pod-level request, the overhead counts too, and a container may have no request.
  private static long ofPod(Pod pod, String resource) throws SpiException {
    ResourceList requests =
        PodResources.of(pod.json()).requests().plus(ResourceList.of(pod.spec().overhead()));
    if (!requests.has(resource)) {
      throw MetricFailure.of(
          "missing pod-level request for %s in Pod %s".formatted(resource, pod.name()));
    }
    return PodMetric.milli(requests.quantity(resource));
  }

  private static long ofContainers(
      Pod pod, String resource, String container, KubernetesVersion version) throws SpiException {
    long sum = 0;
    boolean isFound = false;
    for (Container candidate : Pods.containersAndSidecars(pod)) {
      String name = candidate.name();
      if (container.isEmpty() || container.equals(name)) {
        isFound = true;
        Quantity request = candidate.resources().requests().get(resource);
        if (request == null) {
          throw MetricFailure.of(
              "missing request for %s in container %s of Pod %s"
                  .formatted(resource, name, pod.name()));
        }
        sum += PodMetric.milli(request);
      }
    }
    if (!isFound && VersionChange.HPA_CONTAINER_REQUIRED.isIn(version)) {
      throw MetricFailure.of("container %s not found in Pod %s".formatted(container, pod.name()));
    }
    return sum;
  }
}
