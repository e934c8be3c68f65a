package io.binnacle.controllers.nodeipam;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that gives each node a range of addresses for its pods.
public final class NodeIpamPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "node-ipam-controller",
            List.of("nodeipam"),
            "node-controller",
            NodeIpamSettings.class,
            NodeIpamController::new));
  }
}
