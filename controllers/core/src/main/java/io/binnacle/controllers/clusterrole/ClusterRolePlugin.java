package io.binnacle.controllers.clusterrole;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that aggregates ClusterRoles.
public final class ClusterRolePlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(new ClusterRoleAggregationControllerFactory());
  }
}
