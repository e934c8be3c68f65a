package io.binnacle.controllers.disruption;

import io.binnacle.controllers.discovery.Discovery;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ResourceType;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.autoscaling.v1.Scale;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.ReplicationController;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Determines how many pods the workloads of given pods should have. Thread-safe.
final class WorkloadScales {
  /// The built-in workloads, which are read from informers.
  static final List<ResourceType<?>> WORKLOADS =
      List.of(ReplicationController.TYPE, ReplicaSet.TYPE, Deployment.TYPE, StatefulSet.TYPE);

  private final PluginContext context;
  private final Map<String, Informer> workloads = new LinkedHashMap<>();

  WorkloadScales(PluginContext context) {
    this.context = context;
    WORKLOADS.forEach(
        type -> workloads.put(groupKind(type.kind()), context.informer(type.resource())));
  }

  /// Returns how many pods all workloads together should have.
  ///
  /// @param pods pods, each with a controller
  /// @throws SpiException when the controller of a pod has no scale
  int expectedPods(List<Pod> pods, TypedClient client) throws SpiException {
    Map<String, Integer> replicas = new LinkedHashMap<>();
    for (Pod pod : pods) {
      Optional<OwnerReference> controller = pod.controllerRef();
      if (controller.isEmpty() || replicas.containsKey(controller.get().uid())) {
        continue;
      }
      Scale scale =
          scale(controller.get(), pod.namespace(), client)
              .orElseThrow(
                  () -> failure("found no controllers for pod \"%s\"".formatted(pod.name())));
      replicas.put(scale.uid(), scale.spec().replicas());
    }
    return replicas.values().stream().mapToInt(Integer::intValue).sum();
  }

  private static SpiException failure(String message) {
    return new SpiException(ErrorKind.CALLER, "NO_SCALE", message);
  }

  private Optional<Scale> scale(OwnerReference owner, String namespace, TypedClient client)
      throws SpiException {
    Optional<Scale> workload = find(owner, namespace);
    if (workload.isPresent()) {
      // A Deployment moves its pods from one ReplicaSet to another, so its own number counts.
      return workload
          .get()
          .controllerRef()
          .filter(parent -> parent.kind().equals("Deployment"))
          .flatMap(deployment -> find(deployment, namespace))
          .or(() -> workload);
    }
    return workloads.containsKey(groupKind(kindOf(owner)))
        ? Optional.empty()
        : fetchScale(owner, namespace, client);
  }

  /// Reads a built-in workload as a Scale, which has the same `metadata` and `spec.replicas`.
  private Optional<Scale> find(OwnerReference owner, String namespace) {
    return Optional.ofNullable(workloads.get(groupKind(kindOf(owner))))
        .flatMap(informer -> informer.get(new ObjectKey(namespace, owner.name())))
        .map(Scale::of)
        .filter(found -> found.uid().equals(owner.uid()));
  }

  private static GroupVersionKind kindOf(OwnerReference owner) {
    return GroupVersionKind.of(owner.apiVersion(), owner.kind());
  }

  private static String groupKind(GroupVersionKind kind) {
    return kind.group() + "/" + kind.kind();
  }

  /// Reads the scale of an object of another kind, such as a custom resource.
  private Optional<Scale> fetchScale(OwnerReference owner, String namespace, TypedClient client)
      throws SpiException {
    Discovery discovery = new Discovery(client.untyped());
    GroupVersionResource resource =
        discovery
            .resourceOf(kindOf(owner), context.apiResources())
            .orElseThrow(
                () ->
                    failure(
                        "no matches for kind \"%s\" in version \"%s\""
                            .formatted(owner.kind(), owner.apiVersion())));
    ObjectKey key = new ObjectKey(namespace, owner.name());
    Optional<Scale> scale = client.untyped().fetch(resource, key, "scale").map(Scale::of);
    if (scale.isEmpty() && !discovery.hasSubresource(resource, "scale")) {
      throw failure(resource.qualifiedResource() + " does not implement the scale subresource");
    }
    return scale.filter(found -> found.uid().equals(owner.uid()));
  }
}
