package io.binnacle.apis.core.service;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.printing.AddressCells;
import io.binnacle.apis.warning.AddressWarnings;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// The kind Endpoints of `v1`.
public final class EndpointsKind {
  private EndpointsKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("v1", "Endpoints", "endpoints")
        .shortNames("ep")
        .storagePath("services/endpoints")
        .deprecated("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")
        .traits(KindTraits.plain().withCreateOnUpdate())
        .defaults(constant("core.v1.EndpointPort", "protocol", "TCP"))
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .rules(new EndpointsRules())
        .warnings(KindWarnings.onCreateAndUpdate(EndpointsKind::checkEndpoints))
        .table(EndpointsKind.class, o -> row(o.name(), endpoints(o), o.age()));
  }

  private static String endpoints(PrintedObject o) {
    List<String> first = new ArrayList<>();
    long total = 0;
    for (ObjectValue subset : o.children("subsets")) {
      List<String> addresses =
          subset.objects("addresses").stream()
              .map(address -> address.text("ip").orElse(""))
              .toList();
      List<ObjectValue> ports = subset.objects("ports");
      total += (long) addresses.size() * Math.max(1, ports.size());
      if (ports.isEmpty()) {
        first.addAll(addresses);
      }
      for (ObjectValue port : ports) {
        if (first.size() < AddressCells.MAX_SHOWN) {
          addresses.forEach(address -> first.add(hostAndPort(address, port)));
        }
      }
    }
    return o.children("subsets").isEmpty() ? NONE : AddressCells.firstFew(first, total);
  }

  private static String hostAndPort(String address, ObjectValue port) {
    String host = address.contains(":") ? "[" + address + "]" : address;
    return host + ":" + port.integer("port").orElse(0L);
  }

  private static void checkEndpoints(ValidatedField endpoints, WarningList warnings) {
    if (endpoints
        .field("metadata", "labels")
        .entry("endpoints.kubernetes.io/managed-by")
        .is("endpoint-controller")) {
      return;
    }
    for (ValidatedField subset : endpoints.field("subsets").items()) {
      for (String list : List.of("addresses", "notReadyAddresses")) {
        for (ValidatedField address : subset.field(list).items()) {
          AddressWarnings.checkAddress(address.field("ip"), warnings);
        }
      }
    }
  }
}
