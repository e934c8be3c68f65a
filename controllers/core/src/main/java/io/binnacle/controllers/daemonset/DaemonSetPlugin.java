package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of DaemonSets.
public final class DaemonSetPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("daemonset-controller", DaemonSetController::new)
            .withAliases(List.of("daemonset"))
            .withServiceAccount("daemon-set-controller"));
  }
}
