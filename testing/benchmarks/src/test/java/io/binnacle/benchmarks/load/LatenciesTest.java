package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LatenciesTest {

  @Test
  void operationsThatNeverEndCountAsTheSlowest() {
    Latencies latencies = new Latencies();
    for (int i = 0; i < 99; i++) {
      latencies.start().run();
    }

    latencies.start();
    assertThat(latencies.p99()).matches("[0-9.]+ s .*, max failed; 100 measured, 1 failed\\)");

    latencies.start();
    assertThat(latencies.p99()).startsWith("failed (").endsWith("101 measured, 2 failed)");
  }
}
