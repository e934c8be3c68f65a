package io.binnacle.examples.copier;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller `configmap-copier`.
public final class ConfigMapCopierPlugin implements Plugin {

  /// The section `plugins.configmap-copier` of the configuration file.
  ///
  /// @param source the namespace whose ConfigMaps are copied, those with the label `copy: "true"`
  public record Config(@Default("default") String source) {}

  @Override
  public Class<Config> configType() {
    return Config.class;
  }

  /// The roles of the controller's service account.
  @Override
  public List<String> manifests() {
    return List.of("manifests.yaml");
  }

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        ControllerFactory.of(
            "configmap-copier",
            Config.class,
            (config, context) -> new ConfigMapCopier(config.source(), context)));
  }
}
