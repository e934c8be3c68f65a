package io.binnacle.controllers.endpointslice;

import io.binnacle.views.core.v1.Service;
import io.binnacle.views.discovery.v1.Endpoint;
import io.binnacle.views.discovery.v1.EndpointHints;
import io.binnacle.views.discovery.v1.ForNode;
import io.binnacle.views.discovery.v1.ForZone;
import java.util.List;
import java.util.Optional;

/// Sets the `hints` of endpoints by the `trafficDistribution` of their Service. By these,
/// kube-proxy prefers endpoints in the same zone or on the same node.
enum TrafficHints {
  NONE,
  ZONE,
  ZONE_AND_NODE;

  static TrafficHints of(Service service) {
    return switch (service.spec().trafficDistribution().orElse("")) {
      case "PreferClose", "PreferSameZone" -> ZONE;
      case "PreferSameNode" -> ZONE_AND_NODE;
      default -> NONE;
    };
  }

  /// Returns an endpoint with its hints. Endpoints that are not ready have none.
  Endpoint hint(Endpoint endpoint) {
    if (this == NONE || !DesiredEndpoints.isReady(endpoint)) {
      return endpoint;
    }
    Endpoint hinted = endpoint.zone().map(zone -> forZone(endpoint, zone)).orElse(endpoint);
    if (this == ZONE || endpoint.nodeName().isEmpty()) {
      return hinted;
    }
    ForNode node = new ForNode().withName(endpoint.nodeName().get());
    return hinted.withHints(hints -> hints.withForNodes(List.of(node)));
  }

  /// Returns an endpoint with a hint for a zone.
  static Endpoint forZone(Endpoint endpoint, String zone) {
    return endpoint.withHints(
        new EndpointHints().withForZones(List.of(new ForZone().withName(zone))));
  }

  /// Returns the zone in the hints of an endpoint.
  static Optional<String> zoneOf(Endpoint endpoint) {
    return endpoint.hints().forZones().stream().map(ForZone::name).findFirst();
  }
}
