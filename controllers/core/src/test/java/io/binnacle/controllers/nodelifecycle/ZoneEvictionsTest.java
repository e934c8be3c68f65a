package io.binnacle.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.nodelifecycle.NodeTaints.Eviction;
import io.binnacle.controllers.nodelifecycle.ZoneEvictions.Finding;
import io.binnacle.views.core.v1.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneEvictionsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final NodeLifecycleSettings SETTINGS =
      new NodeLifecycleSettings(
          Duration.ofSeconds(5),
          Duration.ofSeconds(50),
          Duration.ofSeconds(60),
          0.1,
          0.01,
          5,
          0.55);

  private final ZoneEvictions evictions = new ZoneEvictions(SETTINGS);

  @ParameterizedTest
  @CsvSource({
    "0, 0, NORMAL",
    "1, 0, NORMAL",
    "0, 1, FULL_DISRUPTION",
    "1, 2, NORMAL",
    "1, 3, PARTIAL_DISRUPTION",
    "3, 3, NORMAL",
    "9, 11, PARTIAL_DISRUPTION",
  })
  void zonesAreDisruptedWhenManyNodesHaveFailed(int ready, int failed, ZoneState state) {
    assertThat(ZoneState.of(ready, failed, 0.55)).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      textBlock =
          """
          topology.kubernetes.io/zone: a                                     | /a
          topology.kubernetes.io/region: r                                   | r/
          topology.kubernetes.io/zone: a, topology.kubernetes.io/region: r   | r/a
          topology.kubernetes.io/zone: a, failure-domain.beta.kubernetes.io/zone: b | /b
          other: a                                                           | ''
          """)
  void zonesComeFromLabels(String labels, String zone) {
    assertThat(
            ZoneState.zoneOf(Node.of(TestCluster.parse("{metadata: {labels: {" + labels + "}}}"))))
        .isEqualTo(zone);
  }

  private static List<Finding> zone(String zone, int ready, int failed) {
    List<Finding> nodes = new ArrayList<>();
    for (int i = 0; i < ready + failed; i++) {
      nodes.add(new Finding(zone + i, zone, i < ready, true, i >= ready, "2026-01-0" + (9 - i)));
    }
    return nodes;
  }

  @Test
  void nodesAreTaintedOneAfterTheOtherInTheOrderOfTheirFailure() {
    List<Finding> nodes = zone("a", 4, 2);
    assertThat(evictions.update(nodes, NOW)).contains(Duration.ofSeconds(10));
    assertThat(evictions.evictionOf("a5")).isEqualTo(Eviction.ALLOWED);
    assertThat(evictions.evictionOf("a4")).isEqualTo(Eviction.POSTPONED);
    assertThat(evictions.update(nodes, NOW.plusSeconds(4))).contains(Duration.ofSeconds(6));
    assertThat(evictions.update(nodes, NOW.plusSeconds(10))).isEmpty();
    assertThat(evictions.evictionOf("a4")).isEqualTo(Eviction.ALLOWED);
  }

  @Test
  void aSmallZoneWithManyFailedNodesIsLeftAlone() {
    assertThat(evictions.update(zone("a", 1, 3), NOW)).isEmpty();
    assertThat(evictions.evictionOf("a3")).isEqualTo(Eviction.POSTPONED);
  }

  @Test
  void aLargeZoneWithManyFailedNodesIsTaintedSlowly() {
    assertThat(evictions.update(zone("a", 1, 5), NOW)).contains(Duration.ofSeconds(100));
    assertThat(evictions.evictionOf("a5")).isEqualTo(Eviction.ALLOWED);
  }

  @Test
  void nothingIsEvictedWhenAllNodesHaveFailed() {
    assertThat(evictions.update(zone("a", 0, 2), NOW)).isEmpty();
    assertThat(evictions.evictionOf("a1")).isEqualTo(Eviction.STOPPED);

    List<Finding> nodes = new ArrayList<>(zone("a", 0, 2));
    nodes.addAll(zone("b", 1, 0));
    assertThat(evictions.update(nodes, NOW)).as("another zone answers").isPresent();
    assertThat(evictions.evictionOf("a1")).isEqualTo(Eviction.ALLOWED);
  }

  @Test
  void excludedNodesDoNotCount() {
    List<Finding> nodes = new ArrayList<>(zone("a", 1, 0));
    nodes.add(new Finding("other", "a", false, false, true, ""));
    assertThat(evictions.update(nodes, NOW)).isEmpty();
    assertThat(evictions.evictionOf("other")).isEqualTo(Eviction.ALLOWED);
    nodes.removeFirst();
    assertThat(evictions.update(nodes, NOW)).isEmpty();
    assertThat(evictions.isStopped()).isFalse();
  }
}
