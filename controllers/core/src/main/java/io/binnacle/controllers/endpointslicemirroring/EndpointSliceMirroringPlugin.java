package io.binnacle.controllers.endpointslicemirroring;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that copies Endpoints to EndpointSlices.
public final class EndpointSliceMirroringPlugin implements Plugin {
  private static final String NAME = "endpointslice-mirroring-controller";

  /// The maximum number of endpoints that the API server accepts in a slice.
  private static final int MAX_CAPACITY = 1000;

  /// The settings, named like the flags of kube-controller-manager.
  ///
  /// @param mirroringMaxEndpointsPerSubset the maximum number of addresses to mirror from each
  ///   subset
  public record Settings(@Default("1000") int mirroringMaxEndpointsPerSubset) {}

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            NAME,
            List.of("endpointslicemirroring"),
            "endpointslicemirroring-controller",
            Settings.class,
            EndpointSliceMirroringPlugin::controller));
  }

  private static Controller controller(Settings settings, PluginContext context)
      throws SpiException {
    int capacity = settings.mirroringMaxEndpointsPerSubset();
    if (capacity < 1 || capacity > MAX_CAPACITY) {
      throw SpiException.misconfigured(
          "mirroring-max-endpoints-per-subset must be between 1 and "
              + MAX_CAPACITY
              + ", not "
              + capacity);
    }
    return new EndpointSliceMirroringController(capacity, context);
  }
}
