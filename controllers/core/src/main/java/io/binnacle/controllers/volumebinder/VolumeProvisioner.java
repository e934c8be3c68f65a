package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.Optional;

/// Provisions volumes for claims without a matching one: annotates the claim with the provisioner
/// of its StorageClass, which watches for such claims, or creates a simulated volume itself.
final class VolumeProvisioner {
  private static final String FAILED = "ProvisioningFailed";

  /// The prefix of the names of in-tree volume plugins, which are or were part of Kubernetes.
  static final String IN_TREE_PREFIX = "kubernetes.io/";

  private final VolumeBinder.Settings settings;
  private final StorageObjects objects;

  VolumeProvisioner(VolumeBinder.Settings settings, StorageObjects objects) {
    this.settings = settings;
    this.objects = objects;
  }

  void provision(PersistentVolumeClaim claim, String className, StorageWrites writes)
      throws SpiException {
    if (!settings.enableDynamicProvisioning()) {
      return;
    }
    Optional<StorageClass> found = objects.storageClass(className);
    if (found.isEmpty()) {
      fail(claim, "storageclass.storage.k8s.io \"%s\" not found".formatted(className), writes);
      return;
    }
    StorageClass storageClass = found.get();
    String provisioner = storageClass.provisioner();
    Optional<String> driver = MigratedPlugin.named(provisioner).map(MigratedPlugin::driver);
    if (provisioner.equals(SimulatedVolumes.PROVISIONER)) {
      simulate(claim, storageClass, provisioner, writes);
    } else if (driver.isEmpty() && provisioner.startsWith(IN_TREE_PREFIX)) {
      fail(claim, unusableReason(provisioner), writes);
    } else if (settings.simulateAllProvisioners()
        && claim.annotation(SimulatedVolumes.STUCK_ANNOTATION).isEmpty()) {
      simulate(claim, storageClass, driver.orElse(provisioner), writes);
    } else {
      request(claim, driver.orElse(provisioner), writes);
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

  private static void fail(PersistentVolumeClaim claim, String message, StorageWrites writes) {
    writes.report(claim, EventType.WARNING, FAILED, message);
  }

  /// Asks an external provisioner for a volume.
  private static void request(PersistentVolumeClaim claim, String provisioner, StorageWrites writes)
      throws SpiException {
    PersistentVolumeClaim requesting = writes.save(claim, withProvisioner(claim, provisioner));
    writes.report(
        requesting,
        EventType.NORMAL,
        "ExternalProvisioning",
        ("Waiting for a volume to be created either by the external provisioner '%s' or manually by"
                + " the system administrator. If volume creation is delayed, please verify that the"
                + " provisioner is running and correctly registered.")
            .formatted(provisioner));
  }

  private static PersistentVolumeClaim withProvisioner(
      PersistentVolumeClaim claim, String provisioner) {
    return claim.annotation(StorageFields.STORAGE_PROVISIONER).equals(Optional.of(provisioner))
        ? claim
        : claim
            .withAnnotation(StorageFields.BETA_STORAGE_PROVISIONER, provisioner)
            .withAnnotation(StorageFields.STORAGE_PROVISIONER, provisioner);
  }

  private void simulate(
      PersistentVolumeClaim claim, StorageClass storageClass, String driver, StorageWrites writes)
      throws SpiException {
    if (!settings.simulatedVolumes() || objects.hasOnlyRealNodes()) {
      fail(
          claim,
          ("The StorageClass %s only simulates volumes for hollow nodes, and this cluster runs none."
                  + " Create the claim again with the StorageClass of a real provisioner.")
              .formatted(storageClass.name()),
          writes);
      return;
    }
    if (claim.spec().volumeAttributesClassName().isPresent()
        && driver.equals(SimulatedVolumes.PROVISIONER)) {
      fail(claim, "Simulated volumes have no VolumeAttributesClass", writes);
      return;
    }
    Optional<String> nodeName = claim.annotation(StorageFields.SELECTED_NODE);
    Optional<Node> node = nodeName.flatMap(objects::node);
    if (nodeName.isPresent()
        && node.filter(found -> HollowNodes.isHollow(found.json())).isEmpty()) {
      String message =
          node.isEmpty()
              ? "Failed to get target node: node \"%s\" not found"
              : "Simulated volumes are only for hollow nodes, and node \"%s\" is not one";
      fail(claim, message.formatted(nodeName.get()), writes);
      // Without the annotation the scheduler chooses another node.
      writes.save(claim, claim.withoutAnnotation(StorageFields.SELECTED_NODE));
      return;
    }
    PersistentVolume volume =
        writes
            .client()
            .create(
                SimulatedVolumeFactory.of(
                    claim,
                    storageClass,
                    driver,
                    new SimulatedTopology(objects).of(claim, storageClass, driver, node)));
    writes.event(
        claim,
        EventType.NORMAL,
        "ProvisioningSucceeded",
        "Successfully provisioned volume %s using %s"
            .formatted(volume.name(), SimulatedVolumes.PROVISIONER));
    writes.bind(volume, withProvisioner(claim, driver));
  }
}
