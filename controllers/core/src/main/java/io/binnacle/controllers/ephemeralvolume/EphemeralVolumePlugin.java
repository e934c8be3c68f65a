package io.binnacle.controllers.ephemeralvolume;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of ephemeral volumes.
public final class EphemeralVolumePlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("ephemeral-volume-controller", EphemeralVolumeController::new)
            .withAliases(List.of("ephemeral-volume")));
  }
}
