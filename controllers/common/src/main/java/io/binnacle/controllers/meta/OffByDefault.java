package io.binnacle.controllers.meta;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// The factory of a controller that runs only when `--controllers` names it.
public record OffByDefault<C extends Record>(ControllerFactory<C> factory)
    implements ControllerFactory<C> {
  @Override
  public boolean isOnByDefault() {
    return false;
  }

  @Override
  public String name() {
    return factory.name();
  }

  @Override
  public List<String> aliases() {
    return factory.aliases();
  }

  @Override
  public Class<C> configType() {
    return factory.configType();
  }

  @Override
  public Controller create(C settings, PluginContext context) throws SpiException {
    return factory.create(settings, context);
  }

  @Override
  public String leaseName() {
    return factory.leaseName();
  }

  @Override
  public String eventComponent() {
    return factory.eventComponent();
  }

  @Override
  public UserInfo user() {
    return factory.user();
  }

  @Override
  public String fieldManager() {
    return factory.fieldManager();
  }
}
