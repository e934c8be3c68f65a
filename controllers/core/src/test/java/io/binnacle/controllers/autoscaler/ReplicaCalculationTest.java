package io.binnacle.controllers.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.spi.SpiException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaCalculationTest {
  private static final long REQUEST = 1000;

  /// Columns: the current number of replicas, the target utilization in percent, the usage of each
  /// pod in thousandths of a CPU, and the proposed number. A pod can be `unready`, or its usage
  /// `missing`.
  @ParameterizedTest
  @CsvSource({
    "3,  30, 300 500 700,             5",
    "3,  30, unready 500 700,         4",
    "3,  30, 400 unready unready,     3",
    "5,  50, 100 300 500 250 250,     3",
    "3, 100, 1010 1030 1020,          3",
    "3, 100, 1200 1200 1200,          4",
    "4, 100, 400 95 missing missing,  3",
    "2,  50, 450 missing,             2",
    "2, 100, 1000 missing,            2",
    "3,  50, 1000 missing missing,    3",
    "3,  50, 1000 1000 missing,       4",
    "3,  50, 100 450 unready,         2",
  })
  void followsTheUtilization(int current, int target, String usage, int replicas)
      throws SpiException {
    Map<String, Long> values = new HashMap<>();
    Map<String, Long> requests = new HashMap<>();
    Set<String> unready = new HashSet<>();
    Set<String> missing = new HashSet<>();
    for (String text : usage.split(" ", -1)) {
      String pod = "pod-" + requests.size();
      requests.put(pod, REQUEST);
      switch (text) {
        case "unready" -> unready.add(pod);
        case "missing" -> missing.add(pod);
        default -> values.put(pod, Long.valueOf(text));
      }
    }
    PodGroups pods = new PodGroups(values, unready, missing, values.size());
    assertThat(
            new ReplicaCalculation(current, 0.1, 0.1)
                .byPods(new UsageTarget.Utilization(target, requests), pods)
                .replicas())
        .isEqualTo(replicas);
  }

  @Test
  void followsTheMetricsOfOtherObjects() {
    ReplicaCalculation calculation = new ReplicaCalculation(3, 0.1, 0.1);
    assertThat(calculation.byValue(20_000, 15_000, 3)).isEqualTo(4);
    assertThat(calculation.byValue(16_000, 15_000, 3)).as("within the tolerance").isEqualTo(3);
    assertThat(calculation.byShare(8_600, 2_000, 3)).isEqualTo(5);
    assertThat(calculation.byShare(6_200, 2_000, 3)).as("within the tolerance").isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"1m30s, PT1M30S", "14.98s, PT14.98S", "0s, PT0S", "1h, PT1H", "250ms, PT0.25S"})
  void readsTheDurationsOfMetrics(String text, String duration) {
    assertThat(GoDuration.parseNonNegative(text)).hasToString("Optional[" + duration + "]");
  }
}
