package io.binnacle.controllers.deployment;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of Deployments.
public final class DeploymentPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("deployment-controller", DeploymentController::new)
            .withAliases(List.of("deployment")));
  }
}
