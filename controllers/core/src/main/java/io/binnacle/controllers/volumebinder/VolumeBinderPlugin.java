package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.manifest.OptionalControllerFactory;
import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.controllers.meta.KubeControllerFactory.NoSettings;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that binds claims to volumes, and the one for a default StorageClass.
public final class VolumeBinderPlugin implements Plugin {

  /// @param enableDynamicProvisioning whether to provision volumes for PVCs that have no matching
  ///   volume
  /// @param simulatedVolumes whether to create volumes without storage for PVCs whose StorageClass
  ///   has the provisioner `binnacle.io/simulated`; intended for Pods on hollow nodes
  record Settings(
      @Default("true") boolean enableDynamicProvisioning,
      @Default("true") boolean simulatedVolumes) {}

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "persistentvolume-binder-controller",
            List.of("persistentvolume-binder"),
            "persistent-volume-binder",
            Settings.class,
            VolumeBinder::new),
        new OptionalControllerFactory<>(
            "default-storage-class-controller",
            NoSettings.class,
            (_, _) -> new DefaultStorageClassController()));
  }
}
