package io.binnacle.controllers.disruption;

import io.binnacle.controllers.discovery.Discovery;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Determines how many pods the workloads of given pods should have. Thread-safe.
final class WorkloadScales {
  /// The built-in workloads, which are read from informers, by group and kind.
  static final Map<String, GroupVersionResource> WORKLOADS =
      Map.of(
          "/ReplicationController", GroupVersionResource.core("replicationcontrollers"),
          "apps/ReplicaSet", new GroupVersionResource("apps", "v1", "replicasets"),
          "apps/Deployment", new GroupVersionResource("apps", "v1", "deployments"),
          "apps/StatefulSet", new GroupVersionResource("apps", "v1", "statefulsets"));

  private final PluginContext context;
  private final Map<String, Informer> workloads = new LinkedHashMap<>();

  WorkloadScales(PluginContext context) {
    this.context = context;
    WORKLOADS.forEach((kind, resource) -> workloads.put(kind, context.informer(resource)));
  }

  private record Scale(String uid, int replicas) {
    static Scale of(ObjectValue workload) {
      return new Scale(ObjectMeta.uid(workload), FieldValues.number(workload, "spec", "replicas"));
    }
  }

  /// Returns how many pods all workloads together should have.
  ///
  /// @param pods pods, each with a controller
  /// @throws SpiException when the controller of a pod has no scale
  int expectedPods(List<ObjectValue> pods, ControllerClient client) throws SpiException {
    Map<String, Integer> replicas = new LinkedHashMap<>();
    for (ObjectValue pod : pods) {
      Optional<OwnerReference> controller = OwnerReference.controllerOf(pod);
      if (controller.isEmpty() || replicas.containsKey(controller.get().uid())) {
        continue;
      }
      Scale scale =
          scale(controller.get(), ObjectMeta.namespace(pod), client)
              .orElseThrow(
                  () ->
                      failure(
                          "found no controllers for pod \"%s\"".formatted(ObjectMeta.name(pod))));
      replicas.put(scale.uid(), scale.replicas());
    }
    return replicas.values().stream().mapToInt(Integer::intValue).sum();
  }

  private static SpiException failure(String message) {
    return new SpiException(ErrorKind.CALLER, "NO_SCALE", message);
  }

  private Optional<Scale> scale(OwnerReference owner, String namespace, ControllerClient client)
      throws SpiException {
    Optional<ObjectValue> workload = find(owner, namespace);
    if (workload.isPresent()) {
      // A Deployment moves its pods from one ReplicaSet to another, so its own number counts.
      return OwnerReference.controllerOf(workload.get())
          .filter(parent -> parent.kind().kind().equals("Deployment"))
          .flatMap(deployment -> find(deployment, namespace))
          .or(() -> workload)
          .map(Scale::of);
    }
    return workloads.containsKey(groupKind(owner))
        ? Optional.empty()
        : fetchScale(owner, namespace, client);
  }

  private Optional<ObjectValue> find(OwnerReference owner, String namespace) {
    return Optional.ofNullable(workloads.get(groupKind(owner)))
        .flatMap(informer -> informer.get(new ObjectKey(namespace, owner.name())))
        .filter(found -> ObjectMeta.uid(found).equals(owner.uid()));
  }

  private static String groupKind(OwnerReference owner) {
    return owner.kind().group() + "/" + owner.kind().kind();
  }

  /// Reads the scale of an object of another kind, such as a custom resource.
  private Optional<Scale> fetchScale(
      OwnerReference owner, String namespace, ControllerClient client) throws SpiException {
    Discovery discovery = new Discovery(client);
    GroupVersionResource resource =
        discovery
            .resourceOf(owner.kind(), context.apiResources())
            .orElseThrow(
                () ->
                    failure(
                        "no matches for kind \"%s\" in version \"%s\""
                            .formatted(owner.kind().kind(), owner.kind().apiVersion())));
    ObjectKey key = new ObjectKey(namespace, owner.name());
    Optional<ObjectValue> scale = client.fetch(resource, key, "scale");
    if (scale.isEmpty() && !discovery.hasSubresource(resource, "scale")) {
      throw failure(resource.qualifiedResource() + " does not implement the scale subresource");
    }
    return scale.filter(found -> ObjectMeta.uid(found).equals(owner.uid())).map(Scale::of);
  }
}
