package io.binnacle.controllers.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointSubsetsTest {
  private static final String ONE = "{ip: 1.1.1.1}";
  private static final String TWO = "{ip: 1.1.1.2}";
  private static final String HTTP = "{name: http, port: 80}";
  private static final String ADMIN = "{name: admin, port: 90}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // Ports of the same addresses are put together, in order.
        "{addresses: [ONE], ports: [HTTP]}, {addresses: [ONE], ports: [ADMIN]}"
            + " | {addresses: [ONE], ports: [ADMIN, HTTP]}",
        // So are addresses with the same ports.
        "{addresses: [TWO], ports: [HTTP]}, {addresses: [ONE], ports: [HTTP]}"
            + " | {addresses: [ONE, TWO], ports: [HTTP]}",
        "{addresses: [ONE], ports: [HTTP]}, {notReadyAddresses: [TWO], ports: [HTTP]}"
            + " | {addresses: [ONE], notReadyAddresses: [TWO], ports: [HTTP]}",
        "{addresses: [ONE], ports: [HTTP]}, {addresses: [TWO], ports: [ADMIN]}"
            + " | {addresses: [TWO], ports: [ADMIN]}, {addresses: [ONE], ports: [HTTP]}",
        // An address cannot be ready and not ready.
        "{addresses: [ONE], notReadyAddresses: [ONE], ports: [HTTP]}"
            + " | {notReadyAddresses: [ONE], ports: [HTTP]}",
        "{addresses: [ONE]}, {addresses: [TWO]} | {addresses: [ONE, TWO]}",
      })
  void findsTheShortestForm(String subsets, String packed) {
    assertThat(EndpointSubsets.pack(parse(subsets))).isEqualTo(parse(packed));
  }

  private static List<ObjectValue> parse(String subsets) {
    String yaml =
        subsets
            .replace("ONE", ONE)
            .replace("TWO", TWO)
            .replace("HTTP", HTTP)
            .replace("ADMIN", ADMIN);
    return TestCluster.parse("subsets: [" + yaml + "]").objects("subsets");
  }
}
