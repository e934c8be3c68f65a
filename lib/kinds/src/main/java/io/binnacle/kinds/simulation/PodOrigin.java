package io.binnacle.kinds.simulation;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.Optional;

/// The workload and the template from which a Pod was created.
///
/// A cluster that reproduces another one has a ConfigMap for each broken workload, so that hollow
/// nodes break its new Pods too. Each key is a [#revision], and its value is a JSON object with the
/// annotations for the Pods of that revision.
///
/// @param workload such as `shop/ReplicaSet/web`; the same for all ReplicaSets of a Deployment
/// @param instance what a Pod has in common with its replacement: the name in a StatefulSet, and
///   the node in a DaemonSet; otherwise empty
/// @param revision the name of the object that has the template
/// @param revisions the resource of that object
public record PodOrigin(
    String workload, String instance, String revision, GroupVersionResource revisions) {
  private static final String REVISION_LABEL = "controller-revision-hash";
  private static final int HASH_LENGTH = 16;

  /// Returns nothing for a Pod that no built-in controller replaces.
  public static Optional<PodOrigin> of(Pod pod) {
    return pod.controllerRef().flatMap(owner -> of(pod, owner));
  }

  private static Optional<PodOrigin> of(Pod pod, OwnerReference owner) {
    String name = owner.name();
    String workload = pod.namespace() + "/" + owner.kind() + "/" + name;
    String revision = pod.label(REVISION_LABEL).orElse("");
    return switch (owner.apiVersion() + " " + owner.kind()) {
      case "apps/v1 ReplicaSet" -> {
        String hash = "-" + pod.label("pod-template-hash").orElse("");
        int end = workload.length() - (workload.endsWith(hash) ? hash.length() : 0);
        yield Optional.of(new PodOrigin(workload.substring(0, end), "", name, apps("replicasets")));
      }
      case "apps/v1 StatefulSet" ->
          Optional.of(new PodOrigin(workload, pod.name(), revision, apps("controllerrevisions")));
      case "apps/v1 DaemonSet" ->
          Optional.of(
              new PodOrigin(
                  workload,
                  pod.spec().nodeName(),
                  name + "-" + revision,
                  apps("controllerrevisions")));
      case "batch/v1 Job" ->
          Optional.of(
              new PodOrigin(workload, "", name, new GroupVersionResource("batch", "v1", "jobs")));
      case "v1 ReplicationController" ->
          Optional.of(
              new PodOrigin(
                  workload, "", name, GroupVersionResource.core("replicationcontrollers")));
      default -> Optional.empty();
    };
  }

  private static GroupVersionResource apps(String resource) {
    return new GroupVersionResource("apps", "v1", resource);
  }

  /// Returns the origin that all Pods of this revision have in common.
  public PodOrigin ofAnyInstance() {
    return new PodOrigin(workload, "", revision, revisions);
  }

  /// Returns the key of the ConfigMap with the failures of this instance of the workload.
  public ObjectKey failures() {
    String hash = Sha256.hex(workload + "/" + instance).substring(0, HASH_LENGTH);
    return new ObjectKey("kube-system", "binnacle-failures-" + hash);
  }
}
