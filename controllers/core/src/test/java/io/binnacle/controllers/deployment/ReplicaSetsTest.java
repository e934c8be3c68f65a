package io.binnacle.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaSetsTest {
  private static ObjectValue workload(String name, int revision, String memory) {
    return TestCluster.parse(
        """
        metadata: {name: %s, annotations: {deployment.kubernetes.io/revision: "%d"}}
        spec: {template: {spec: {containers: [{resources: {requests: {memory: "%s"}}}]}}}
        """
            .formatted(name, revision, memory));
  }

  @Test
  void findsTheCurrentOneAfterAChangeOfNotation() {
    ObjectValue replicaSet = workload("a", 1, "1Ki");

    assertThat(ReplicaSets.of(workload("web", 1, "1024"), List.of(replicaSet)).current())
        .contains(replicaSet);
  }

  /// Binnacle 0.2.0 created a ReplicaSet for each notation.
  @Test
  void doesNotReturnToAnEarlierReplicaSetWithTheSameTemplate() {
    List<ObjectValue> owned = List.of(workload("a", 1, "1Ki"), workload("b", 2, "1024"));

    assertThat(ReplicaSets.of(workload("web", 2, "1024"), owned).current())
        .contains(owned.getLast());
  }
}
