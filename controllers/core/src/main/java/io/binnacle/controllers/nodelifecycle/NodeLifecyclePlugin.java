package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that watches the health of nodes.
public final class NodeLifecyclePlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "node-lifecycle-controller",
            List.of("nodelifecycle"),
            "node-controller",
            NodeLifecycleSettings.class,
            NodeLifecycleController::new));
  }
}
