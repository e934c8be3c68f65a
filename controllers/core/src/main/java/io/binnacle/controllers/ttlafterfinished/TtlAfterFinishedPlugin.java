package io.binnacle.controllers.ttlafterfinished;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that deletes ended Jobs.
public final class TtlAfterFinishedPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("ttl-after-finished-controller", TtlAfterFinishedController::new)
            .withAliases(List.of("ttl-after-finished")));
  }
}
