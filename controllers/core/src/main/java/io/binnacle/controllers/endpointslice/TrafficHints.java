package io.binnacle.controllers.endpointslice;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Sets the `hints` of endpoints by the `trafficDistribution` of their Service. By these,
/// kube-proxy prefers endpoints in the same zone or on the same node.
enum TrafficHints {
  NONE,
  ZONE,
  ZONE_AND_NODE;

  static TrafficHints of(ObjectValue service) {
    return switch (service.text("spec", "trafficDistribution").orElse("")) {
      case "PreferClose", "PreferSameZone" -> ZONE;
      case "PreferSameNode" -> ZONE_AND_NODE;
      default -> NONE;
    };
  }

  /// Returns an endpoint with its hints. Endpoints that are not ready have none.
  ObjectValue hint(ObjectValue endpoint) {
    if (this == NONE || !DesiredEndpoints.isReady(endpoint)) {
      return endpoint;
    }
    ObjectValue.Builder hints = ObjectValue.builder();
    endpoint.text("zone").ifPresent(zone -> hints.put("forZones", listOfName(zone)));
    if (this == ZONE_AND_NODE) {
      endpoint.text("nodeName").ifPresent(node -> hints.put("forNodes", listOfName(node)));
    }
    return hints.size() == 0 ? endpoint : endpoint.with("hints", hints.build());
  }

  /// Returns the value of `forZones` or `forNodes` with a single name.
  private static Value listOfName(String name) {
    return ListValue.of(ObjectValue.of("name", Value.of(name)));
  }

  /// Returns an endpoint with a hint for a zone.
  static ObjectValue forZone(ObjectValue endpoint, String zone) {
    return endpoint.with("hints", ObjectValue.of("forZones", listOfName(zone)));
  }

  /// Returns the zone in the hints of an endpoint.
  static Optional<String> zoneOf(ObjectValue endpoint) {
    return endpoint.objects("hints", "forZones").stream()
        .flatMap(zone -> zone.text("name").stream())
        .findFirst();
  }
}
