package io.binnacle.controllers.hollowingress;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.controllers.manifest.OptionalControllerFactory;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers `hollow-ingress-controller`.
public final class HollowIngressPlugin implements Plugin {
  /// The settings of the controller.
  ///
  /// @param address the IP address of all Ingresses. The default is reserved for documentation, so
  ///   no traffic reaches a real network
  public record Settings(@Default("198.51.100.1") String address) {}

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new OptionalControllerFactory<>(
            "hollow-ingress-controller", Settings.class, HollowIngressPlugin::create));
  }

  private static Controller create(Settings settings, PluginContext context) throws SpiException {
    IpAddress address =
        IpAddress.parse(settings.address())
            .orElseThrow(
                () ->
                    SpiException.misconfigured(
                        "address must be an IP address such as 198.51.100.1, not "
                            + settings.address()));
    return new HollowIngressController(address.toString(), context);
  }
}
