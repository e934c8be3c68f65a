package io.binnacle.controllers.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.views.core.v1.EndpointAddress;
import io.binnacle.views.core.v1.EndpointSubset;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressLimitTest {
  /// Columns: the ready and the other addresses of two subsets, then those that are left.
  @ParameterizedTest
  @CsvSource({
    "500, 300, 100, 100, 500, 300, 100, 100",
    "600, 400, 300, 100, 600,  80, 300,  20",
    "900, 400, 600, 100, 600,   0, 400,   0",
    "1500, 0,    0,  10, 1000,  0,   0,   0",
  })
  void keepsReadyAddressesFirst(
      int ready1, int other1, int ready2, int other2, int kept1, int rest1, int kept2, int rest2) {
    List<EndpointSubset> limited =
        AddressLimit.limit(List.of(subset(ready1, other1), subset(ready2, other2)));
    assertThat(limited).containsExactly(subset(kept1, rest1), subset(kept2, rest2));
  }

  private static EndpointSubset subset(int ready, int other) {
    return new EndpointSubset()
        .withAddresses(addresses(ready))
        .withNotReadyAddresses(addresses(other));
  }

  private static List<EndpointAddress> addresses(int count) {
    return Collections.nCopies(count, new EndpointAddress().withIp("192.0.2.1"));
  }
}
