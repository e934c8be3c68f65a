package io.binnacle.controllers.volumeexpander;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that expands volumes.
public final class VolumeExpanderPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("persistentvolume-expander-controller", VolumeExpander::new)
            .withAliases(List.of("persistentvolume-expander"))
            .withServiceAccount("expand-controller"));
  }
}
