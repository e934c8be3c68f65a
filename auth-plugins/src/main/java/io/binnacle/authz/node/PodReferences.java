package io.binnacle.authz.node;

import io.binnacle.authz.node.RelatedObject.Kind;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Collects the objects to which a pod refers, by the rules of upstream's `VisitPodSecretNames` and
/// `VisitPodConfigmapNames`. Confined to one thread.
final class PodReferences {
  private static final String MIRROR = "kubernetes.io/config.mirror";

  /// The volume types that name their Secret in `secretRef`.
  private static final List<String> TYPES_WITH_SECRET_REF =
      List.of("cephfs", "cinder", "flexVolume", "rbd", "scaleIO", "iscsi", "storageos");

  private final Set<RelatedObject> found = new HashSet<>();
  private final ObjectValue pod;
  private final String namespace;

  private PodReferences(ObjectValue pod) {
    this.pod = pod;
    this.namespace = pod.text("metadata", "namespace").orElse("");
  }

  /// Returns the objects that the pod's node needs, the pod among them. A mirror pod, which a node
  /// creates itself, gives access to nothing else.
  static Set<RelatedObject> of(ObjectValue pod) {
    PodReferences references = new PodReferences(pod);
    references.add(Kind.POD, pod, "metadata", "name");
    if (pod.at("metadata", "annotations", MIRROR).isEmpty()) {
      references.collect();
    }
    return references.found;
  }

  private void collect() {
    add(Kind.SERVICE_ACCOUNT, pod, "spec", "serviceAccountName");
    for (ObjectValue reference : pod.objects("spec", "imagePullSecrets")) {
      add(Kind.SECRET, reference, "name");
    }
    for (String containers : List.of("containers", "initContainers", "ephemeralContainers")) {
      pod.objects("spec", containers).forEach(this::collectEnvironment);
    }
    pod.objects("spec", "volumes").forEach(this::collectVolume);
    collectResourceClaims();
  }

  private void collectEnvironment(ObjectValue container) {
    for (ObjectValue source : container.objects("envFrom")) {
      add(Kind.SECRET, source, "secretRef", "name");
      add(Kind.CONFIG_MAP, source, "configMapRef", "name");
    }
    for (ObjectValue variable : container.objects("env")) {
      add(Kind.SECRET, variable, "valueFrom", "secretKeyRef", "name");
      add(Kind.CONFIG_MAP, variable, "valueFrom", "configMapKeyRef", "name");
    }
  }

  private void collectVolume(ObjectValue volume) {
    for (String type : TYPES_WITH_SECRET_REF) {
      add(Kind.SECRET, volume, type, "secretRef", "name");
    }
    add(Kind.SECRET, volume, "azureFile", "secretName");
    add(Kind.SECRET, volume, "secret", "secretName");
    add(Kind.SECRET, volume, "csi", "nodePublishSecretRef", "name");
    add(Kind.CONFIG_MAP, volume, "configMap", "name");
    for (ObjectValue source : volume.objects("projected", "sources")) {
      add(Kind.SECRET, source, "secret", "name");
      add(Kind.CONFIG_MAP, source, "configMap", "name");
    }
    add(Kind.CLAIM, volume, "persistentVolumeClaim", "claimName");
    if (volume.object("ephemeral").isPresent()) {
      String claim = pod.text("metadata", "name").orElse("") + "-" + volume.text("name").orElse("");
      found.add(new RelatedObject(Kind.CLAIM, namespace, claim));
    }
  }

  private void collectResourceClaims() {
    for (ObjectValue claim : pod.objects("spec", "resourceClaims")) {
      add(Kind.RESOURCE_CLAIM, claim, "resourceClaimName");
    }
    // The names of claims that were made from templates.
    for (ObjectValue status : pod.objects("status", "resourceClaimStatuses")) {
      add(Kind.RESOURCE_CLAIM, status, "resourceClaimName");
    }
    add(Kind.RESOURCE_CLAIM, pod, "status", "extendedResourceClaimStatus", "resourceClaimName");
  }

  private void add(Kind kind, ObjectValue object, String... path) {
    object
        .text(path)
        .filter(name -> !name.isEmpty())
        .ifPresent(name -> found.add(new RelatedObject(kind, namespace, name)));
  }
}
