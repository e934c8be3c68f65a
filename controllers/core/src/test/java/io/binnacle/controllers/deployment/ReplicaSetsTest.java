package io.binnacle.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.Value;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaSetsTest {
  private static ReplicaSet workload(String name, int revision, String memory) {
    return ReplicaSet.of(
        TestCluster.parse(
            """
        metadata: {name: %s, annotations: {deployment.kubernetes.io/revision: "%d"}}
        spec: {template: {spec: {containers: [{resources: {requests: {memory: "%s"}}}]}}}
        """
                .formatted(name, revision, memory)));
  }

  @Test
  void findsTheCurrentOneAfterAChangeOfNotation() {
    ReplicaSet replicaSet = workload("a", 1, "1Ki");

    assertThat(
            ReplicaSets.of(
                    Deployment.of(workload("web", 1, "1024").json()),
                    List.of(replicaSet),
                    KubernetesRelease.DEFAULT.version())
                .current())
        .contains(replicaSet);
  }

  @Test
  void theOldestOfSeveralWithOneTemplateIsCurrent() {
    List<ReplicaSet> owned = List.of(workload("b", 2, "1Ki"), workload("a", 1, "1Ki"));
    Deployment deployment = Deployment.of(workload("web", 2, "1Ki").json());

    assertThat(ReplicaSets.of(deployment, owned, KubernetesRelease.DEFAULT.version()).current())
        .contains(owned.getLast());
  }

  /// Binnacle 0.2.0 created a ReplicaSet for each notation.
  @Test
  void doesNotReturnToAnEarlierReplicaSetWithTheSameTemplate() {
    List<ReplicaSet> owned = List.of(workload("a", 1, "1Ki"), workload("b", 2, "1024"));

    assertThat(
            ReplicaSets.of(
                    Deployment.of(workload("web", 2, "1024").json()),
                    owned,
                    KubernetesRelease.DEFAULT.version())
                .current())
        .contains(owned.getLast());
  }

  @Test
  void ignoresAFieldThatARollbackHasRemovedFromTheDeployment() {
    Deployment deployment = Deployment.of(workload("web", 1, "1Ki").json());
    List<ReplicaSet> owned =
        List.of(
            ReplicaSet.of(
                workload("a", 1, "1Ki")
                    .json()
                    .withAt(
                        Value.of("g"),
                        "spec",
                        "template",
                        "spec",
                        "schedulingGroup",
                        "podGroupName")));

    assertThat(ReplicaSets.of(deployment, owned, KubernetesRelease.of("1.35").version()).old())
        .isEmpty();
    assertThat(ReplicaSets.of(deployment, owned, KubernetesRelease.of("1.36").version()).old())
        .isEqualTo(owned);
  }
}
