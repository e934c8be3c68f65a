package io.binnacle.controllers.endpointslice;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.endpointslice.ZoneAllocation.Outcome;
import io.binnacle.views.discovery.v1.Endpoint;
import io.binnacle.views.discovery.v1.EndpointConditions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneAllocationTest {
  private static final ZoneShares EQUAL =
      new ZoneShares(Map.of("a", 1.0 / 3, "b", 1.0 / 3, "c", 1.0 / 3));

  /// The zones of endpoints and those to which they are allocated are written as letters; `-` is an
  /// endpoint without a zone.
  @ParameterizedTest
  @CsvSource({
    "abc,       abc",
    "aaabc,     'Unable to allocate minimum required endpoints to each zone without exceeding"
        + " overload threshold (5 endpoints, 3 zones)'",
    "aaabbc,    caabbc",
    "aabbcc,    aabbcc",
    "aaaabc,    bcaabc",
    "ab,        'Insufficient number of endpoints (2 endpoints, 3 zones)'",
    "ab-,       One or more endpoints do not have a zone specified",
  })
  void allocatesInProportion(String zones, String result) {
    assertThat(allocate(endpoints(zones), Map.of(), EQUAL)).isEqualTo(result);
  }

  @Test
  void keepsAllocationsThatAreGoodEnough() {
    List<Endpoint> endpoints = endpoints("aabbcc");
    Map<EndpointIdentity, String> current = new LinkedHashMap<>();
    for (int i = 0; i < endpoints.size(); i++) {
      current.put(EndpointIdentity.of(endpoints.get(i)), "bbccaa".substring(i, i + 1));
    }
    assertThat(allocate(endpoints, current, EQUAL)).isEqualTo("bbccaa");
    current.replaceAll((_, _) -> "a");
    assertThat(allocate(endpoints, current, EQUAL)).isEqualTo("aabbcc");
  }

  @Test
  void needsToKnowTheNodes() {
    assertThat(allocate(endpoints("abc"), Map.of(), new ZoneShares(Map.of())))
        .startsWith("Insufficient Node information");
  }

  private static List<Endpoint> endpoints(String zones) {
    List<Endpoint> endpoints = new ArrayList<>();
    for (String zone : zones.codePoints().mapToObj(Character::toString).toList()) {
      Endpoint endpoint =
          new Endpoint()
              .withAddresses(List.of("10.0.0." + endpoints.size()))
              .withConditions(new EndpointConditions().withReady(true));
      endpoints.add(zone.equals("-") ? endpoint : endpoint.withZone(zone));
    }
    return endpoints;
  }

  private static String allocate(
      List<Endpoint> endpoints, Map<EndpointIdentity, String> current, ZoneShares shares) {
    return switch (ZoneAllocation.allocate(endpoints, current, shares)) {
      case Outcome.Impossible(String why) -> why;
      case Outcome.Allocated(Map<EndpointIdentity, String> zones) ->
          endpoints.stream()
              .map(endpoint -> zones.getOrDefault(EndpointIdentity.of(endpoint), "?"))
              .collect(Collectors.joining());
    };
  }
}
