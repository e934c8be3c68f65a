package io.binnacle.controllers.loadbalancer;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// Offers the controller of load balancers.
public final class LoadBalancerPlugin implements Plugin {
  /// Upstream's program for the controllers that depend on a cloud.
  private static final String PROGRAM = "cloud-controller-manager";

  /// The settings of the controller.
  ///
  /// @param addressPool the IP range for load balancer addresses. The default is reserved for
  ///   documentation, so no traffic reaches a real network
  public record Settings(@Default("192.0.2.0/24") String addressPool) {}

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(new Factory());
  }

  /// Creates the controller. It shares the Lease of cloud-controller-manager, so that the real one
  /// can take over.
  private static final class Factory implements ControllerFactory<Settings> {
    @Override
    public String name() {
      return "service-lb-controller";
    }

    @Override
    public List<String> aliases() {
      return List.of("service");
    }

    @Override
    public Class<Settings> configType() {
      return Settings.class;
    }

    @Override
    public Controller create(Settings settings, PluginContext context) throws SpiException {
      return new LoadBalancerController(AddressPool.parse(settings.addressPool()), context);
    }

    @Override
    public String leaseName() {
      return PROGRAM;
    }

    @Override
    public String fieldManager() {
      return PROGRAM;
    }

    @Override
    public UserInfo user() {
      return KubeControllerFactory.userOf("service-controller");
    }
  }
}
