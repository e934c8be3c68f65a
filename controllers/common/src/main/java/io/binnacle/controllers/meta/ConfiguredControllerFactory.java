package io.binnacle.controllers.meta;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// Creates a controller of kube-controller-manager that has settings, as [KubeControllerFactory]
/// does for those without.
///
/// @param name upstream's name, e.g. `node-lifecycle-controller`
/// @param aliases older names that `--controllers` also knows
/// @param serviceAccount the account as which upstream's controller acts
/// @param configType the class of the settings
public record ConfiguredControllerFactory<C extends Record>(
    String name,
    List<String> aliases,
    String serviceAccount,
    Class<C> configType,
    Creator<C> creator)
    implements ControllerFactory<C> {
  public ConfiguredControllerFactory {
    aliases = List.copyOf(aliases);
  }

  /// Creates an instance of a controller.
  @FunctionalInterface
  public interface Creator<C> {
    Controller create(C settings, PluginContext context) throws SpiException;
  }

  @Override
  public Controller create(C settings, PluginContext context) throws SpiException {
    return creator.create(settings, context);
  }

  @Override
  public String leaseName() {
    return KubeControllerFactory.LEASE;
  }

  @Override
  public String fieldManager() {
    return KubeControllerFactory.LEASE;
  }

  @Override
  public String eventComponent() {
    return EventComponents.of(name);
  }

  @Override
  public UserInfo user() {
    return KubeControllerFactory.userOf(serviceAccount);
  }
}
