package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class NodeReadinessTest {

  @Test
  void countsNodesThatAreNotReadyOrHaveRecovered() {
    String list =
        """
        {"items":[
        {"status":{"conditions":[
        {"type":"DiskPressure","status":"True","lastTransitionTime":"2026-01-01T00:00:00Z"},
        {"type":"Ready","status":"True","lastTransitionTime":"2026-01-01T00:00:10Z"}]}},
        {"status":{"conditions":[
        {"lastTransitionTime":"2026-01-01T00:02:00Z","status":"True","type":"Ready"}]}},
        {"status":{"conditions":[
        {"type":"Ready","status":"Unknown","lastTransitionTime":"2026-01-01T00:00:10Z"}]}}]}
        """;

    assertThat(new NodeReadiness(3, Instant.parse("2026-01-01T00:00:10Z")).everNotReady(list))
        .isEqualTo(2);
  }
}
