package io.binnacle.controllers.nodettl;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that tells kubelets how long they may cache Secrets and ConfigMaps.
public final class NodeTtlPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("ttl-controller", NodeTtlController::new)
            .withAliases(List.of("ttl")));
  }
}
