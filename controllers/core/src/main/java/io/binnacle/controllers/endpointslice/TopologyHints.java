package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.endpointslice.ZoneAllocation.Outcome;
import io.binnacle.controllers.endpointslice.ZoneShares.Contribution;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.discovery.v1.Endpoint;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Sets the `hints` of endpoints by the topology annotation of their Service, or else by its
/// `trafficDistribution`. Thread-safe; one thread at a time for each Service.
final class TopologyHints {
  private static final List<String> ANNOTATIONS =
      List.of("service.kubernetes.io/topology-aware-hints", "service.kubernetes.io/topology-mode");
  private static final String DISABLED = "TopologyAwareHintsDisabled";

  private final TypedInformer<Node> nodes;

  /// The Services whose endpoints are allocated to zones.
  private final Set<ObjectKey> allocated = ConcurrentHashMap.newKeySet();

  /// The Services with the annotation, whether or not an allocation was possible.
  private final Set<ObjectKey> annotated = ConcurrentHashMap.newKeySet();

  TopologyHints(TypedInformer<Node> nodes) {
    this.nodes = nodes;
  }

  private static boolean isAutomatic(Service service) {
    return ANNOTATIONS.stream()
        .flatMap(name -> service.annotation(name).stream())
        .findFirst()
        .filter(mode -> mode.equals("Auto") || mode.equals("auto"))
        .isPresent();
  }

  /// Returns the Services whose hints depend on the shares of the zones, if a node changes those.
  Collection<ObjectKey> affectedByNode(Optional<Node> before, Optional<Node> after) {
    return Contribution.of(before).equals(Contribution.of(after)) ? Set.of() : annotated;
  }

  void forget(ObjectKey service) {
    allocated.remove(service);
    annotated.remove(service);
  }

  /// Returns the endpoints with their hints.
  ///
  /// @param slices the existing slices of the address type
  DesiredEndpoints hint(
      Service service,
      AddressType type,
      List<EndpointSlice> slices,
      DesiredEndpoints endpoints,
      TypedClient client) {
    ObjectKey key = service.key();
    if (!isAutomatic(service)) {
      annotated.remove(key);
      if (allocated.remove(key)) {
        report(service, type, DISABLED, "Topology Aware Hints has been disabled", client);
      }
      return endpoints.map(TrafficHints.of(service)::hint);
    }
    annotated.add(key);
    Outcome outcome =
        ZoneAllocation.allocate(endpoints.all(), zonesOf(slices), ZoneShares.of(nodes.list()));
    return switch (outcome) {
      case Outcome.Impossible(String problem) -> {
        allocated.remove(key);
        report(service, type, DISABLED, problem, client);
        yield endpoints;
      }
      case Outcome.Allocated(Map<EndpointIdentity, String> zones) -> {
        if (allocated.add(key)) {
          report(
              service,
              type,
              "TopologyAwareHintsEnabled",
              "Topology Aware Hints has been enabled",
              client);
        }
        yield endpoints.map(inZones(zones));
      }
    };
  }

  private static Map<EndpointIdentity, String> zonesOf(List<EndpointSlice> slices) {
    Map<EndpointIdentity, String> zones = new HashMap<>();
    for (EndpointSlice slice : slices) {
      for (Endpoint endpoint : slice.endpoints()) {
        TrafficHints.zoneOf(endpoint)
            .ifPresent(zone -> zones.put(EndpointIdentity.of(endpoint), zone));
      }
    }
    return zones;
  }

  private static UnaryOperator<Endpoint> inZones(Map<EndpointIdentity, String> zones) {
    return endpoint ->
        Optional.ofNullable(zones.get(EndpointIdentity.of(endpoint)))
            .map(zone -> TrafficHints.forZone(endpoint, zone))
            .orElse(endpoint);
  }

  private static void report(
      Service service, AddressType type, String reason, String what, TypedClient client) {
    client.recordEvent(
        service,
        reason.equals(DISABLED) ? EventType.WARNING : EventType.NORMAL,
        reason,
        what + ", addressType: " + type.text());
  }
}
