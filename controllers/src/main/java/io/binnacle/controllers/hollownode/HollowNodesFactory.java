package io.binnacle.controllers.hollownode;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.Quantity;
import java.net.InetAddress;
import java.util.Map;

/// Creates the controller `hollow-nodes`. It is off by default, since clusters with real nodes do
/// not need it.
final class HollowNodesFactory implements ControllerFactory<HollowNodesSettings> {
  static final String NAME = "hollow-nodes";

  private static final int MAX_PORT = 65_535;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Class<HollowNodesSettings> configType() {
    return HollowNodesSettings.class;
  }

  @Override
  public boolean isOnByDefault() {
    return false;
  }

  @Override
  public String leaseName() {
    return "binnacle-" + NAME;
  }

  @Override
  public Controller create(HollowNodesSettings settings, PluginContext context)
      throws SpiException {
    if (settings.count() < 0) {
      throw SpiException.misconfigured("count must not be negative");
    }
    if (settings.port() < 0 || settings.port() > MAX_PORT) {
      throw SpiException.misconfigured("port must be between 0 and " + MAX_PORT);
    }
    for (Map.Entry<String, String> resource : settings.capacity().entrySet()) {
      if (Quantity.parse(resource.getValue()).isEmpty()) {
        throw SpiException.misconfigured(
            "capacity." + resource.getKey() + ": " + Quantity.MALFORMED);
      }
    }
    if (!isUsable(settings.address())) {
      throw SpiException.misconfigured(
          "address must be an IP address at which the API server reaches this host");
    }
    AddressRange pool =
        AddressRange.parse(settings.podCidr())
            .orElseThrow(
                () ->
                    SpiException.misconfigured(
                        "pod-cidr must be an IPv4 range such as 10.128.0.0/9"));
    return new HollowNodesController(settings, pool, context);
  }

  private static boolean isUsable(String address) {
    try {
      return !InetAddress.ofLiteral(address).isAnyLocalAddress();
    } catch (IllegalArgumentException noAddress) {
      return false;
    }
  }
}
