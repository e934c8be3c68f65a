package io.binnacle.controllers.manifest;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;

/// Creates a controller that kube-controller-manager lacks and that is disabled by default. The
/// controller acts as the service account with its own name.
public record OptionalControllerFactory<C extends Record>(
    String name, Class<C> configType, ConfiguredControllerFactory.Creator<C> creator)
    implements ControllerFactory<C> {

  @Override
  public boolean isOnByDefault() {
    return false;
  }

  @Override
  public Controller create(C settings, PluginContext context) throws SpiException {
    return creator.create(settings, context);
  }
}
