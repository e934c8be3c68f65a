package io.binnacle.controllers.endpoints;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.time.Duration;
import java.util.List;

/// Offers the controller of Endpoints.
public final class EndpointsPlugin implements Plugin {

  /// The settings, named like the flags of kube-controller-manager.
  ///
  /// @param endpointUpdatesBatchPeriod how long to delay Pod changes in order to batch them
  public record Settings(@Default("0s") Duration endpointUpdatesBatchPeriod) {}

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "endpoints-controller",
            List.of("endpoint"),
            "endpoint-controller",
            Settings.class,
            (settings, context) ->
                new EndpointsController(settings.endpointUpdatesBatchPeriod(), context)));
  }
}
