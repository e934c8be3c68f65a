package io.binnacle.controllers.quota;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of ResourceQuotas.
public final class ResourceQuotaPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("resourcequota-controller", ResourceQuotaController::new)
            .withAliases(List.of("resourcequota")));
  }
}
