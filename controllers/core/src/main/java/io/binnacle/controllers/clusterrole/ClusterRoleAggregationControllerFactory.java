package io.binnacle.controllers.clusterrole;

import io.binnacle.controllers.common.BuiltInController;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Creates the [ClusterRoleAggregationController]. Unlike the other controllers of
/// kube-controller-manager, it has a field manager of its own, since it uses server-side apply.
public final class ClusterRoleAggregationControllerFactory
    implements ControllerFactory<BuiltInController.NoSettings> {
  @Override
  public String name() {
    return "clusterrole-aggregation-controller";
  }

  @Override
  public List<String> aliases() {
    return List.of("clusterrole-aggregation");
  }

  @Override
  public Class<BuiltInController.NoSettings> configType() {
    return BuiltInController.NoSettings.class;
  }

  @Override
  public Controller create(BuiltInController.NoSettings settings, PluginContext context) {
    return new ClusterRoleAggregationController(context);
  }

  @Override
  public String leaseName() {
    return BuiltInController.KUBE_CONTROLLER_MANAGER;
  }
}
