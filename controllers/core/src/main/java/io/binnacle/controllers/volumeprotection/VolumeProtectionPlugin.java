package io.binnacle.controllers.volumeprotection;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controllers that protect storage in use.
public final class VolumeProtectionPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of(
                "persistentvolumeclaim-protection-controller", PvcProtectionController::new)
            .withAliases(List.of("pvc-protection"))
            .withServiceAccount("pvc-protection-controller"),
        KubeControllerFactory.of(
                "persistentvolume-protection-controller", VolumeProtectionController::new)
            .withAliases(List.of("pv-protection"))
            .withServiceAccount("pv-protection-controller"),
        KubeControllerFactory.of(
            "volumeattributesclass-protection-controller",
            VolumeAttributesClassProtectionController::new));
  }
}
