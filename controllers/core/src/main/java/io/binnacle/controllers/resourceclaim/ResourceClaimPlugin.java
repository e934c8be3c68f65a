package io.binnacle.controllers.resourceclaim;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of ResourceClaims.
public final class ResourceClaimPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("resourceclaim-controller", ResourceClaimController::new)
            .withAliases(List.of("resource-claim-controller"))
            .withServiceAccount("resource-claim-controller"));
  }
}
