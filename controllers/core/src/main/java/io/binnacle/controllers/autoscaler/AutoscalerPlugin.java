package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of HorizontalPodAutoscalers.
public final class AutoscalerPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "horizontal-pod-autoscaler-controller",
            List.of("horizontalpodautoscaling"),
            "horizontal-pod-autoscaler",
            HpaSettings.class,
            AutoscalerPlugin::controller));
  }

  private static Controller controller(HpaSettings settings, PluginContext context)
      throws SpiException {
    settings.check();
    return new HpaController(settings, context);
  }
}
