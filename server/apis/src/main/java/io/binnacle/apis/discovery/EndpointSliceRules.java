package io.binnacle.apis.discovery;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Validates EndpointSlices, as `ValidateEndpointSlice` of Kubernetes does.
final class EndpointSliceRules implements KindRules {
  private static final List<String> ADDRESS_TYPES = List.of("FQDN", "IPv4", "IPv6");
  private static final int MAX_PORTS = 20000;
  private static final int MAX_ENDPOINTS = 1000;
  private static final int MAX_ADDRESSES = 100;
  private static final int MAX_TOPOLOGY_LABELS = 16;
  private static final int MAX_HINTS = 8;

  @Override
  public void validateCreate(ValidatedField object) {
    check(object, /* endpointsChanged= */ true);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField before = object.other(old);
    check(object, !object.field("endpoints").value().equals(before.field("endpoints").value()));
    object.field("addressType").requireUnchangedEnum(before.field("addressType"));
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (DeclarativeValidation.requireImmutable(object, old, "addressType")) {
      object.field("addressType").requireOneOf(ADDRESS_TYPES);
    }
    for (ValidatedField endpoint : object.field("endpoints").items()) {
      endpoint.field("addresses").requireNonEmpty();
      endpoint.field("addresses").requireMaxSize(MAX_ADDRESSES);
    }
  }

  private static void check(ValidatedField object, boolean endpointsChanged) {
    ValidatedField type = object.field("addressType");
    type.checkRequiredEnum(ADDRESS_TYPES);
    ValidatedField ports = object.field("ports");
    if (ports.size() > MAX_PORTS) {
      ports.reportTooMany(MAX_PORTS);
    } else {
      Set<String> names = new HashSet<>();
      ports.items().forEach(port -> checkPort(port, names));
    }
    ValidatedField endpoints = object.field("endpoints");
    if (!endpointsChanged) {
      return;
    }
    if (endpoints.size() > MAX_ENDPOINTS) {
      endpoints.reportTooMany(MAX_ENDPOINTS);
    } else {
      boolean allowLoopback = AddressRules.belongToApiServers(object);
      List<ValidatedField> unchecked =
          type.isKnownValid()
              ? AddressRules.endpointsToCheck(object, endpoints)
              : endpoints.items();
      unchecked.forEach(endpoint -> checkEndpoint(endpoint, type.text(), allowLoopback));
    }
  }

  private static void checkPort(ValidatedField port, Set<String> names) {
    ValidatedField name = port.field("name");
    name.checkIfNotEmpty(NameRules::dnsLabel);
    name.requireUniqueEnum(names);
    ValidatedField protocol = port.field("protocol");
    if (protocol.requirePresent()) {
      protocol.requireOneOf(List.of("SCTP", "TCP", "UDP"));
    }
    port.field("appProtocol").checkIfPresent(port::labelKeyErrors);
  }

  private static void checkEndpoint(ValidatedField endpoint, String type, boolean allowLoopback) {
    ValidatedField addresses = endpoint.field("addresses");
    addresses.requireNonEmpty("must contain at least 1 address");
    addresses.requireMaxSize(MAX_ADDRESSES);
    addresses.items().forEach(address -> checkAddress(addresses, address, type, allowLoopback));
    endpoint.field("nodeName").checkIfPresent(NameRules::dnsSubdomain);
    ValidatedField topology = endpoint.field("deprecatedTopology");
    topology.requireMaxSize(MAX_TOPOLOGY_LABELS);
    SelectorRules.checkLabels(topology);
    endpoint.field("hostname").checkIfPresent(NameRules::dnsLabel);
    ValidatedField zones = endpoint.field("hints", "forZones");
    // Upstream skips the hints for nodes if there are too many for zones.
    if (checkHints(zones, zones::labelValueErrors)) {
      checkHints(endpoint.field("hints", "forNodes"), NameRules::dnsSubdomain);
    }
  }

  private static void checkAddress(
      ValidatedField addresses, ValidatedField address, String type, boolean allowLoopback) {
    switch (type) {
      case "IPv4" -> {
        if (AddressRules.checkLegacyIp(address, Set.of())) {
          if (AddressRules.isIpv6(address.text())) {
            addresses.reportInvalid("must be an IPv4 address", address.goText());
          }
          AddressRules.checkEndpointIp(address, allowLoopback);
        }
      }
      case "IPv6" -> {
        if (AddressRules.checkCanonicalIp(address)) {
          if (!AddressRules.isIpv6(address.text())) {
            addresses.reportInvalid("must be an IPv6 address", address.goText());
          }
          AddressRules.checkEndpointIp(address, allowLoopback);
        }
      }
      case "FQDN" -> checkDomainName(address);
      default -> {}
    }
  }

  private static void checkDomainName(ValidatedField address) {
    if (!address.requireNonEmpty()) {
      return;
    }
    String text = address.text();
    String name = text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    List<String> errors = NameRules.dnsSubdomain(name);
    if (!errors.isEmpty()) {
      address.reportInvalid(String.join(",", errors), FieldError.quote(name));
      return;
    }
    if (!name.contains(".")) {
      address.reportInvalid(
          "should be a domain with at least two segments separated by dots",
          FieldError.quote(name));
      return;
    }
    for (String label : name.split("\\.", -1)) {
      List<String> labelErrors = NameRules.dnsLabel(label);
      if (!labelErrors.isEmpty()) {
        address.reportInvalid(String.join(",", labelErrors), FieldError.quote(label));
        return;
      }
    }
  }

  /// @return whether the number of hints is within the limit
  private static boolean checkHints(ValidatedField hints, Function<String, List<String>> nameRule) {
    if (hints.size() > MAX_HINTS) {
      hints.reportTooMany(MAX_HINTS);
      return false;
    }
    Set<String> seen = new HashSet<>();
    for (ValidatedField hint : hints.items()) {
      ValidatedField name = hint.field("name");
      name.requireUnique(seen);
      name.checkString(nameRule);
    }
    return true;
  }
}
