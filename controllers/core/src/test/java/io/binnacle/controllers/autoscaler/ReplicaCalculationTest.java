package io.binnacle.controllers.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.SpiException;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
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
    Map<String, Sample> pods = new HashMap<>();
    Map<String, Long> requests = new HashMap<>();

    for (String text : usage.split(" ", -1)) {
      String pod = "pod-" + requests.size();
      requests.put(pod, REQUEST);
      pods.put(
          pod,
          switch (text) {
            case "unready" -> new Sample.Starting();
            case "missing" -> new Sample.Missing(pod);
            default -> new Sample.Measured(Long.parseLong(text), /* isReplica= */ true);
          });
    }
    assertThat(
            new ReplicaCalculation(current, 0.1, 0.1)
                .byPods(new UsageTarget.Utilization(target, requests), pods)
                .replicas())
        .isEqualTo(replicas);
  }

  /// Columns: the pod's age, its readiness, how long it has had it, and whether a sample of the
  /// last minute counts. The initialization takes 300 seconds, and the initial readiness delay is
  /// 30.
  @ParameterizedTest
  @CsvSource({
    "100, True,   60, true",
    "100, True,   59, false",
    "100, False,  60, false",
    "300, True,    1, true",
    "300, False, 270, true",
    "300, False, 271, false",
  })
  void ignoresCpuUsageWhileAPodStarts(int age, String ready, int readySeconds, boolean counts) {
    Instant now = Instant.parse("2030-01-01T00:00:00Z");
    Duration minute = Duration.ofMinutes(1);
    HpaSettings settings =
        new HpaSettings(minute, minute, 0.1, Duration.ofSeconds(300), Duration.ofSeconds(30), true);
    Pod started = new Pod().withStatus(status -> status.withStartTime(now.minusSeconds(age)));
    Pod pod =
        Conditions.with(
            started, Conditions.of("Ready", ready, "", ""), now.minusSeconds(readySeconds));

    assertThat(new CpuWarmUp(settings, now).isOver(pod, new PodMetric(now, minute, 1)))
        .isEqualTo(counts);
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

  @ParameterizedTest
  @CsvSource({"1.34, false", "1.35, true"})
  void aStoredToleranceNeedsItsGate(String version, boolean isTolerated) {
    HorizontalPodAutoscaler autoscaler =
        HorizontalPodAutoscaler.of(
            TestCluster.parse("spec: {behavior: {scaleUp: {tolerance: 500m}}}"));
    ReplicaCalculation calculation =
        ReplicaCalculation.of(autoscaler, 1, 0.1, KubernetesRelease.of(version).defaults());

    assertThat(calculation.isTolerated(1.3)).isEqualTo(isTolerated);
  }
}
