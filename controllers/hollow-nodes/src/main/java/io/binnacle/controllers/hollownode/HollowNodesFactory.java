package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ConfigurationReport;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.Quantity;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Creates the controller `hollow-nodes`. It is off by default, since clusters with real nodes do
/// not need it.
final class HollowNodesFactory implements ControllerFactory<HollowNodesSettings> {
  static final String NAME = "hollow-nodes";

  private static final int MAX_PORT = 65_535;

  @Override
  public boolean mayStandBy() {
    return true;
  }

  @Override
  public boolean usesServerPermissions() {
    return true;
  }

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
  public ConfigurationReport check(HollowNodesSettings settings, PluginContext context)
      throws SpiException {
    List<String> errors =
        Stream.concat(errors(settings).stream(), nodeErrors(settings).stream())
            .map(error -> "controllers." + NAME + "." + error)
            .toList();
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured(String.join("; ", errors));
    }
    return ConfigurationReport.EMPTY;
  }

  @Override
  public Controller create(HollowNodesSettings settings, PluginContext context)
      throws SpiException {
    return new HollowNodesController(settings, AddressRange.parseAll(settings.podCidr()), context);
  }

  /// Returns the errors with which the controller cannot run.
  private static List<String> errors(HollowNodesSettings settings) {
    List<String> errors = new ArrayList<>();
    if (settings.count() < 0) {
      errors.add("count must not be negative");
    }
    if (settings.readyDelay().isNegative()) {
      errors.add("ready-delay must not be negative");
    }
    if (settings.port() < 0 || settings.port() > MAX_PORT) {
      errors.add("port must be between 0 and " + MAX_PORT);
    }
    for (Map.Entry<String, String> resource : new TreeMap<>(settings.capacity()).entrySet()) {
      if (Quantity.parse(resource.getValue()).isEmpty()) {
        errors.add("capacity." + resource.getKey() + ": " + Quantity.MALFORMED);
      }
    }
    if (!isUsable(settings.address())) {
      errors.add("address must be an IP address at which the API server reaches this host");
    }
    if (AddressRange.parseAll(settings.podCidr()).isEmpty()) {
      errors.add("pod-cidr must be a range such as 10.128.0.0/9, or an IPv4 and an IPv6 range");
    }
    return errors;
  }

  /// Returns the errors for which the API server would reject a Node.
  private static List<String> nodeErrors(HollowNodesSettings settings) {
    List<String> errors = new ArrayList<>();
    for (Map.Entry<String, String> label : new TreeMap<>(settings.labels()).entrySet()) {
      addInvalid(errors, "labels", label.getKey(), NameRules.labelKey(label.getKey()));
      String value = label.getValue();
      addInvalid(errors, "labels." + label.getKey(), value, NameRules.labelValue(value));
    }
    settings.zones().forEach(zone -> addInvalid(errors, "zones", zone, NameRules.labelValue(zone)));
    for (Map.Entry<String, String> resource : new TreeMap<>(settings.capacity()).entrySet()) {
      if (Quantity.parse(resource.getValue()).orElse(Quantity.ZERO).amount().signum() < 0) {
        errors.add("capacity." + resource.getKey() + ": must not be negative");
      }
    }
    return errors;
  }

  private static void addInvalid(List<String> errors, String key, String value, List<String> why) {
    for (String reason : why) {
      errors.add(FieldError.invalid(key, FieldError.quote(value), reason).toString());
    }
  }

  private static boolean isUsable(String address) {
    try {
      return !InetAddress.ofLiteral(address).isAnyLocalAddress();
    } catch (IllegalArgumentException noAddress) {
      return false;
    }
  }
}
