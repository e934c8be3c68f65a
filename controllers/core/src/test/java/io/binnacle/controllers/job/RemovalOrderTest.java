package io.binnacle.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.core.v1.Pod;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemovalOrderTest {
  private static Pod pod(int index, int main, int sidecar, int init) {
    return Pod.of(
        TestCluster.parse(
            """
        metadata: {annotations: {batch.kubernetes.io/job-completion-index: "%d"}}
        spec:
          containers: [{name: main}]
          initContainers: [{name: sidecar, restartPolicy: Always}, {name: init}]
        status:
          containerStatuses: [{name: main, restartCount: %d}]
          initContainerStatuses: [{name: sidecar, restartCount: %d}, {name: init, restartCount: %d}]
        """
                .formatted(index, main, sidecar, init)));
  }

  @Test
  void ordersByRestartsOfContainersThenOfSidecarsThenByIndex() {
    assertThat(
            Stream.of(pod(1, 0, 0, 9), pod(0, 0, 0, 0), pod(2, 0, 5, 0), pod(3, 1, 0, 0))
                .sorted(RemovalOrder.OF_PODS)
                .map(pod -> CompletionIndex.of(pod).orElseThrow()))
        .containsExactly(3, 2, 0, 1);
  }
}
