package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.MigratedPlugin;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.SimulatedVolumes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Provisions volumes for claims without a matching one: annotates the claim with the provisioner
/// of its StorageClass, which watches for such claims, or creates a simulated volume itself.
final class VolumeProvisioner {
  private static final String FAILED = "ProvisioningFailed";

  /// The prefix of the names of in-tree volume plugins, which are or were part of Kubernetes.
  private static final String IN_TREE_PREFIX = "kubernetes.io/";

  private final VolumeBinder.Settings settings;
  private final StorageObjects objects;

  VolumeProvisioner(VolumeBinder.Settings settings, StorageObjects objects) {
    this.settings = settings;
    this.objects = objects;
  }

  void provision(ObjectValue claim, String className, StorageWrites writes) throws SpiException {
    if (!settings.enableDynamicProvisioning()) {
      return;
    }
    Optional<ObjectValue> found = objects.storageClass(className);
    if (found.isEmpty()) {
      fail(claim, "storageclass.storage.k8s.io \"%s\" not found".formatted(className), writes);
      return;
    }
    ObjectValue storageClass = found.get();
    String provisioner = storageClass.text("provisioner").orElse("");
    Optional<String> driver = MigratedPlugin.named(provisioner).map(MigratedPlugin::driver);
    if (settings.simulatedVolumes() && provisioner.equals(SimulatedVolumes.PROVISIONER)) {
      simulate(claim, storageClass, writes);
    } else if (driver.isPresent() || !provisioner.startsWith(IN_TREE_PREFIX)) {
      request(claim, driver.orElse(provisioner), writes);
    } else {
      fail(claim, unusableReason(provisioner), writes);
    }
  }

  private static String unusableReason(String plugin) {
    return switch (plugin) {
      case "kubernetes.io/host-path" ->
          "Failed to create provisioner: provisioning in volume plugin \"%s\" is disabled"
              .formatted(plugin);
      case "kubernetes.io/nfs" -> "no provisionable volume plugin matched";
      default -> "no volume plugin matched name: " + plugin;
    };
  }

  private static void fail(ObjectValue claim, String message, StorageWrites writes) {
    writes.report(claim, EventType.WARNING, FAILED, message);
  }

  /// Asks an external provisioner for a volume.
  private static void request(ObjectValue claim, String provisioner, StorageWrites writes)
      throws SpiException {
    ObjectValue requesting = writes.saveClaim(claim, withProvisioner(claim, provisioner));
    writes.report(
        requesting,
        EventType.NORMAL,
        "ExternalProvisioning",
        ("Waiting for a volume to be created either by the external provisioner '%s' or manually by"
                + " the system administrator. If volume creation is delayed, please verify that the"
                + " provisioner is running and correctly registered.")
            .formatted(provisioner));
  }

  private static ObjectValue withProvisioner(ObjectValue claim, String provisioner) {
    return ObjectMeta.annotation(claim, StorageFields.STORAGE_PROVISIONER)
            .equals(Optional.of(provisioner))
        ? claim
        : StorageFields.annotated(
            StorageFields.annotated(claim, StorageFields.BETA_STORAGE_PROVISIONER, provisioner),
            StorageFields.STORAGE_PROVISIONER,
            provisioner);
  }

  private void simulate(ObjectValue claim, ObjectValue storageClass, StorageWrites writes)
      throws SpiException {
    if (claim.text("spec", "volumeAttributesClassName").isPresent()) {
      fail(claim, "Simulated volumes have no VolumeAttributesClass", writes);
      return;
    }
    Optional<String> nodeName = ObjectMeta.annotation(claim, StorageFields.SELECTED_NODE);
    Optional<ObjectValue> node = nodeName.flatMap(objects::node);
    if (nodeName.isPresent() && node.isEmpty()) {
      fail(
          claim,
          "Failed to get target node: node \"%s\" not found".formatted(nodeName.get()),
          writes);
      // Without the annotation the scheduler chooses another node.
      var _ =
          writes.saveClaim(
              claim, claim.withoutAt("metadata", "annotations", StorageFields.SELECTED_NODE));
      return;
    }
    ObjectValue volume =
        writes
            .client()
            .create(
                StorageFields.VOLUMES, "", SimulatedVolumeFactory.of(claim, storageClass, node));
    writes.event(
        claim,
        EventType.NORMAL,
        "ProvisioningSucceeded",
        "Successfully provisioned volume %s using %s"
            .formatted(ObjectMeta.name(volume), SimulatedVolumes.PROVISIONER));
    writes.bind(volume, withProvisioner(claim, SimulatedVolumes.PROVISIONER));
  }
}
