package io.binnacle.servertests.amplification;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No pair of repetitive strings keeps the JVM from reaching a safepoint.
///
/// Only the optimizing compiler has the intrinsics that can do that. It makes CPU times too
/// unsteady for [AmplificationTest], so this test has its own JVM.
@Tag(Tier.LONG)
@Tag(Suite.AMPLIFICATION)
class SafepointTest {
  private static final int SIZE = 6_000;
  private static final int REPETITIONS = 3;

  @Test
  void noPairOfStringsDelaysASafepoint(@TempDir Path directory) throws Exception {
    compileStringSearch();
    try (SweptCluster cluster = new SweptCluster(directory);
        CostMeter meter = new CostMeter()) {
      List<String> findings =
          ObjectProbes.of(Endpoint.all(cluster.api().catalog())).stream()
              .filter(probe -> probe.growths().getFirst().style() == Growth.Style.HAYSTACK)
              .filter(probe -> TestRun.current().includes(probe.name()))
              .filter(probe -> alwaysDelaysSafepoint(probe, cluster, meter))
              .map(Probe::name)
              .toList();
      assertThat(findings).isEmpty();
    }
  }

  private static boolean alwaysDelaysSafepoint(Probe probe, SweptCluster cluster, CostMeter meter) {
    Scenario scenario = probe.prepare(cluster).orElseThrow().apply(SIZE);
    return IntStream.range(0, REPETITIONS)
        .allMatch(_ -> cluster.costOf(scenario, meter).delaysSafepoint());
  }

  /// A server that has run for a while has compiled it too.
  private static void compileStringSearch() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    assertThat(jvm.getVMOption("TieredStopAtLevel").getValue()).isEqualTo("4");
    for (int i = 0; i < 1_000_000; i++) {
      assertThat(("a" + i).contains("b" + i)).isFalse();
    }
  }
}
