package io.binnacle.controllers.hollownode;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdmittedPodsTest {
  private static Pod running(String cpu) {
    return Pod.of(
        TestCluster.parse(
            """
            spec: {nodeName: a, containers: [{name: main, resources: {requests: {cpu: %s}}}]}
            status:
              phase: Running
              startTime: '2026-01-01T00:00:00Z'
              containerStatuses: [{name: main}]
            """
                .formatted(cpu)));
  }

  @Test
  void eachPodCountsWithItsOwnRequests() {
    AdmittedPods admitted = new AdmittedPods();
    for (String cpu : List.of("100m", "100m", "250m", "100m")) {
      admitted.update(Optional.empty(), Optional.of(running(cpu)));
    }
    assertThat(admitted.on("a").requests().milliCpu()).isEqualTo(550);

    admitted.update(Optional.of(running("250m")), Optional.of(running("400m")));
    admitted.update(Optional.of(running("100m")), Optional.empty());

    assertThat(admitted.on("a").requests().milliCpu()).isEqualTo(600);
  }
}
