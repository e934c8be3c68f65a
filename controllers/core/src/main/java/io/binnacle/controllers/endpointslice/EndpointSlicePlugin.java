package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of EndpointSlices.
public final class EndpointSlicePlugin implements Plugin {
  private static final String NAME = "endpointslice-controller";

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            NAME,
            List.of("endpointslice"),
            NAME,
            EndpointSliceSettings.class,
            EndpointSlicePlugin::controller));
  }

  private static Controller controller(EndpointSliceSettings settings, PluginContext context)
      throws SpiException {
    settings.check();
    return new EndpointSliceController(settings, context);
  }
}
