package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controllers that delete pods because of taints.
public final class TaintEvictionPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("taint-eviction-controller", TaintEvictionController::new)
            .withServiceAccount("node-controller"),
        KubeControllerFactory.of(
            "device-taint-eviction-controller", DeviceTaintEvictionController::new));
  }
}
