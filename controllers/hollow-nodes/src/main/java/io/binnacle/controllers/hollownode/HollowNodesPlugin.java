package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.common.BuiltInController;
import io.binnacle.controllers.hollownode.ingress.HollowIngressController;
import io.binnacle.controllers.hollownode.metrics.MetricsApi;
import io.binnacle.controllers.hollownode.metrics.MetricsReaderRole;
import io.binnacle.kinds.simulation.SimulatedAddresses;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.api.ApiFactory;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Lists the controllers that simulate nodes, and what depends on nodes.
public final class HollowNodesPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new HollowNodesFactory(),
        BuiltInController.optional(
            SimulatedAddresses.INGRESS_CONTROLLER,
            HollowIngressController.Settings.class,
            HollowIngressController::new),
        BuiltInController.optional(MetricsApi.CONTROLLER, _ -> new MetricsReaderRole()));
  }

  @Override
  public List<ApiFactory<?>> apis() {
    return List.of(new MetricsApi());
  }
}
