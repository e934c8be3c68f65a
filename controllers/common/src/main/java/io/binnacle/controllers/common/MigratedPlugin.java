package io.binnacle.controllers.common;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// An in-tree volume plugin that a CSI driver has replaced. The driver also handles the objects
/// that still name the plugin.
///
/// @param name the plugin's name, e.g. in the `provisioner` of a StorageClass
/// @param source the field for its volumes in the `spec` of a PersistentVolume
/// @param driver the name of the CSI driver
public record MigratedPlugin(String name, String source, String driver) {
  private static final List<MigratedPlugin> ALL =
      List.of(
          new MigratedPlugin("kubernetes.io/aws-ebs", "awsElasticBlockStore", "ebs.csi.aws.com"),
          new MigratedPlugin("kubernetes.io/azure-disk", "azureDisk", "disk.csi.azure.com"),
          new MigratedPlugin("kubernetes.io/azure-file", "azureFile", "file.csi.azure.com"),
          new MigratedPlugin("kubernetes.io/cinder", "cinder", "cinder.csi.openstack.org"),
          new MigratedPlugin("kubernetes.io/gce-pd", "gcePersistentDisk", "pd.csi.storage.gke.io"),
          new MigratedPlugin("kubernetes.io/portworx-volume", "portworxVolume", "pxd.portworx.com"),
          new MigratedPlugin(
              "kubernetes.io/vsphere-volume", "vsphereVolume", "csi.vsphere.vmware.com"));

  /// Finds a plugin by its name.
  public static Optional<MigratedPlugin> named(String name) {
    return ALL.stream().filter(plugin -> plugin.name().equals(name)).findFirst();
  }

  /// Finds a plugin by the name of its CSI driver.
  public static Optional<MigratedPlugin> replacedBy(String driver) {
    return ALL.stream().filter(plugin -> plugin.driver().equals(driver)).findFirst();
  }

  /// Finds the plugin of a PersistentVolume.
  public static Optional<MigratedPlugin> of(ObjectValue volume) {
    return volume.object("spec").flatMap(MigratedPlugin::ofSource);
  }

  /// Finds the plugin of a pod's volume, or of the `spec` of a PersistentVolume.
  public static Optional<MigratedPlugin> ofSource(ObjectValue volume) {
    return ALL.stream().filter(plugin -> volume.has(plugin.source())).findFirst();
  }
}
