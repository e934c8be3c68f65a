package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.SimulatedVolumes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Creates PersistentVolumes without storage, for pods on simulated nodes.
final class SimulatedVolumeFactory {
  private static final String HOST_NAME = "kubernetes.io/hostname";

  private SimulatedVolumeFactory() {}

  /// Returns a volume that is bound to a claim from the beginning.
  ///
  /// @param node the only node that can use the volume; empty if all nodes can
  static ObjectValue of(ObjectValue claim, ObjectValue storageClass, Optional<ObjectValue> node) {
    String name = "pvc-" + ObjectMeta.uid(claim);
    ObjectValue annotations =
        ObjectValue.builder()
            .put(StorageFields.BOUND_BY_CONTROLLER, "yes")
            .put(SimulatedVolumes.PROVISIONED_BY, SimulatedVolumes.PROVISIONER)
            .build();
    ObjectValue.Builder spec = ObjectValue.builder();
    spec.put(
        "capacity",
        ObjectValue.of("storage", Value.of(StorageFields.requestOf(claim).canonical())));
    spec.put(
        "hostPath",
        ObjectValue.builder()
            .put("path", "/var/lib/simulated/" + name)
            .put("type", "DirectoryOrCreate")
            .build());
    spec.put("claimRef", Binding.referenceTo(claim));
    spec.put("persistentVolumeReclaimPolicy", storageClass.text("reclaimPolicy").orElse("Delete"));
    spec.put("storageClassName", ObjectMeta.name(storageClass));
    claim.at("spec", "accessModes").ifPresent(modes -> spec.put("accessModes", modes));
    claim.at("spec", "volumeMode").ifPresent(mode -> spec.put("volumeMode", mode));
    node.ifPresent(chosen -> spec.put("nodeAffinity", affinityTo(chosen)));
    return ObjectValue.builder()
        .put("apiVersion", "v1")
        .put("kind", "PersistentVolume")
        .put(
            "metadata",
            ObjectValue.builder().put("name", name).put("annotations", annotations).build())
        .put("spec", spec.build())
        .build();
  }

  private static ObjectValue affinityTo(ObjectValue node) {
    String hostName =
        ObjectMeta.labels(node).text(HOST_NAME).orElseGet(() -> ObjectMeta.name(node));
    ObjectValue expression =
        ObjectValue.builder()
            .put("key", HOST_NAME)
            .put("operator", "In")
            .put("values", ListValue.of(Value.of(hostName)))
            .build();
    ObjectValue term = ObjectValue.of("matchExpressions", ListValue.of(expression));
    return ObjectValue.of("required", ObjectValue.of("nodeSelectorTerms", ListValue.of(term)));
  }
}
