package io.binnacle.controllers.disruption;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of PodDisruptionBudgets.
public final class DisruptionPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("disruption-controller", DisruptionController::new)
            .withAliases(List.of("disruption")));
  }
}
