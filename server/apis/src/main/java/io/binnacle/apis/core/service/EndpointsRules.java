package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.PortRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Set;

/// Validates Endpoints, as `ValidateEndpoints` of Kubernetes does.
final class EndpointsRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    boolean allowLoopback = AddressRules.belongToApiServers(object);
    object.field("subsets").items().forEach(subset -> checkSubset(object, subset, allowLoopback));
  }

  /// Validates the subsets only if they changed, so that invalid addresses that are already stored
  /// are accepted.
  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    if (!object.field("subsets").value().equals(object.other(old).field("subsets").value())) {
      validateCreate(object);
    }
  }

  private static void checkSubset(
      ValidatedField object, ValidatedField subset, boolean allowLoopback) {
    ValidatedField ready = subset.field("addresses");
    ValidatedField notReady = subset.field("notReadyAddresses");
    if (ready.isEmpty() && notReady.isEmpty()) {
      subset.reportRequired("must specify `addresses` or `notReadyAddresses`");
    }
    for (ValidatedField list : List.of(ready, notReady)) {
      AddressRules.endpointsToCheck(object, list)
          .forEach(address -> checkAddress(address, allowLoopback));
    }
    List<ValidatedField> ports = subset.field("ports").items();
    ports.forEach(port -> checkPort(port, ports.size() > 1));
  }

  private static void checkAddress(ValidatedField address, boolean allowLoopback) {
    ValidatedField ip = address.field("ip");
    AddressRules.checkLegacyIp(ip, Set.of());
    address.field("hostname").checkIfNotEmpty(NameRules::dnsLabel);
    address.field("nodeName").checkIfPresent(NameRules::dnsSubdomain);
    AddressRules.checkEndpointIp(ip, allowLoopback);
  }

  private static void checkPort(ValidatedField port, boolean nameRequired) {
    ValidatedField name = port.field("name");
    if (name.isEmpty()) {
      if (nameRequired) {
        name.reportRequired();
      }
    } else {
      name.check(NameRules::dnsLabel);
    }
    PortRules.checkNumber(port.field("port"));
    PortRules.checkProtocol(port.field("protocol"));
    port.field("appProtocol").checkIfPresent(port::labelKeyErrors);
  }
}
