package io.binnacle.controllers.statefulset;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of StatefulSets.
public final class StatefulSetPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("statefulset-controller", StatefulSetController::new)
            .withAliases(List.of("statefulset")));
  }
}
