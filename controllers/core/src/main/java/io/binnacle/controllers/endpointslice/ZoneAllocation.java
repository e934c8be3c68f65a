package io.binnacle.controllers.endpointslice;

import io.binnacle.views.discovery.v1.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Allocates the endpoints of a Service to zones in proportion to their CPUs, as the annotation
/// `service.kubernetes.io/topology-mode: Auto` demands.
///
/// @param shares the shares of the zones
/// @param count the number of ready endpoints
record ZoneAllocation(Map<String, Double> shares, int count) {
  /// How much more traffic than the average the endpoints of a zone may get, as a fraction of the
  /// average.
  private static final double OVERLOAD = 0.2;

  /// The zone of each ready endpoint, or the reason why no zones were allocated.
  sealed interface Outcome {
    record Allocated(Map<EndpointIdentity, String> zones) implements Outcome {}

    record Impossible(String reason) implements Outcome {}
  }

  /// Allocates endpoints.
  ///
  /// @param endpoints the endpoints of all slices with the same address type
  /// @param current the zones that they have been allocated to; they are kept if possible
  static Outcome allocate(
      List<Endpoint> endpoints, Map<EndpointIdentity, String> current, ZoneShares shares) {
    List<Endpoint> ready = endpoints.stream().filter(DesiredEndpoints::isReady).toList();
    Map<String, Double> byZone = shares.byZone();
    if (byZone.isEmpty()) {
      return new Outcome.Impossible(
          "Insufficient Node information: allocatable CPU or zone not specified on one or more"
              + " nodes");
    }
    String counts = " (" + ready.size() + " endpoints, " + byZone.size() + " zones)";
    if (byZone.size() > ready.size()) {
      return new Outcome.Impossible("Insufficient number of endpoints" + counts);
    }
    ZoneAllocation allocation = new ZoneAllocation(byZone, ready.size());
    if (allocation.sumOfMinimums() > ready.size()) {
      return new Outcome.Impossible(
          "Unable to allocate minimum required endpoints to each zone without exceeding overload"
              + " threshold"
              + counts);
    }
    if (ready.stream().anyMatch(endpoint -> endpoint.zone().isEmpty())) {
      return new Outcome.Impossible("One or more endpoints do not have a zone specified");
    }
    Map<EndpointIdentity, String> zones = allocation.zones(ready, current);
    return new Outcome.Allocated(
        allocation.isOverloaded(zones) ? allocation.zones(ready, Map.of()) : zones);
  }

  private double desired(String zone) {
    return Math.max(shares.getOrDefault(zone, 0.0) * count, minimum(zone));
  }

  private int minimum(String zone) {
    return (int) Math.ceil(shares.getOrDefault(zone, 0.0) * count / (1 + OVERLOAD));
  }

  private int sumOfMinimums() {
    return shares.keySet().stream().mapToInt(this::minimum).sum();
  }

  private int maximum(String zone) {
    return shares.containsKey(zone) ? minimum(zone) + count - sumOfMinimums() : 0;
  }

  private boolean isOverloaded(Map<EndpointIdentity, String> zones) {
    Map<String, Integer> counts = new HashMap<>();
    zones.values().forEach(zone -> counts.merge(zone, 1, Integer::sum));
    return shares.keySet().stream().anyMatch(zone -> counts.getOrDefault(zone, 0) < minimum(zone));
  }

  private Map<EndpointIdentity, String> zones(
      List<Endpoint> ready, Map<EndpointIdentity, String> current) {
    Map<EndpointIdentity, String> zones = new LinkedHashMap<>();
    Map<String, Integer> counts = new HashMap<>();
    List<EndpointIdentity> movable = new ArrayList<>();
    for (Endpoint endpoint : ready) {
      EndpointIdentity identity = EndpointIdentity.of(endpoint);
      Optional<String> kept =
          Optional.ofNullable(current.get(identity))
              .filter(zone -> counts.getOrDefault(zone, 0) < maximum(zone));
      if (kept.isEmpty()) {
        movable.add(identity);
      }
      String zone = kept.or(endpoint::zone).orElse("");
      zones.put(identity, zone);
      counts.merge(zone, 1, Integer::sum);
    }
    move(movable, zones, counts);
    return zones;
  }

  /// Moves endpoints from zones that have too many to those that have too few.
  private void move(
      List<EndpointIdentity> movable,
      Map<EndpointIdentity, String> zones,
      Map<String, Integer> counts) {
    Map<String, Double> surplus = new TreeMap<>();
    shares
        .keySet()
        .forEach(zone -> surplus.put(zone, counts.getOrDefault(zone, 0) - desired(zone)));
    for (EndpointIdentity endpoint : movable) {
      String from = zones.getOrDefault(endpoint, "");
      String to = zoneWithFewest(surplus);
      double spare = surplus.getOrDefault(from, 0.0);
      double need = -surplus.getOrDefault(to, 0.0);
      if (Math.min(spare, need) >= 0.5 && Math.max(spare, need) >= 1) {
        zones.put(endpoint, to);
        surplus.merge(from, -1.0, Double::sum);
        surplus.merge(to, 1.0, Double::sum);
      }
    }
  }

  private static String zoneWithFewest(Map<String, Double> surplus) {
    return surplus.entrySet().stream()
        .min(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse("");
  }
}
