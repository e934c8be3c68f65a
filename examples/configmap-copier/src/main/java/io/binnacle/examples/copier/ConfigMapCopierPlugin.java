package io.binnacle.examples.copier;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller `configmap-copier`.
public final class ConfigMapCopierPlugin implements Plugin {

  /// The section `controllers.configmap-copier` of the configuration file.
  ///
  /// @param source the namespace whose ConfigMaps are copied, those with the label `copy: "true"`
  public record Config(@Default("default") String source) {}

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(new Factory());
  }

  private static final class Factory implements ControllerFactory<Config> {
    @Override
    public String name() {
      return "configmap-copier";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public Controller create(Config config, PluginContext context) {
      return new ConfigMapCopier(config.source(), context::informer);
    }
  }
}
