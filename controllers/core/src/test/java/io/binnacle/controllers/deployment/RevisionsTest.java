package io.binnacle.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevisionsTest {
  private static final KubernetesVersion VERSION = KubernetesRelease.DEFAULT.version();
  private static final Deployment DEPLOYMENT =
      Deployment.of(
          TestCluster.parse(
              """
          metadata:
            annotations:
              kubernetes.io/change-cause: second
              deployment.kubernetes.io/revision: "9"
              kubectl.kubernetes.io/last-applied-configuration: "{}"
          """));

  private static ReplicaSet replicaSet(String revision, String history) {
    return new ReplicaSet()
        .withAnnotation(Revisions.REVISION, revision)
        .withAnnotation(Revisions.HISTORY, history);
  }

  @Test
  void theCurrentReplicaSetHasTheAnnotationsOfTheDeployment() {
    ReplicaSet marked = Revisions.withRevision(new ReplicaSet(), DEPLOYMENT, 3, VERSION);
    assertThat(marked.annotations().keySet())
        .containsExactlyInAnyOrder("kubernetes.io/change-cause", Revisions.REVISION);
    assertThat(Revisions.of(marked)).isEqualTo(3);
    assertThat(Revisions.withRevision(marked, DEPLOYMENT, 2, VERSION))
        .as("revisions only rise")
        .isEqualTo(marked);
  }

  @Test
  void remembersEarlierRevisionsAsFarAsTheyFit() {
    ReplicaSet marked = Revisions.withRevision(replicaSet("4", "1,3"), DEPLOYMENT, 6, VERSION);
    assertThat(marked.annotation(Revisions.HISTORY)).contains("1,3,4");
    String full = "10,".repeat(666) + "11";
    ReplicaSet shortened = Revisions.withRevision(replicaSet("12", full), DEPLOYMENT, 13, VERSION);
    assertThat(shortened.annotation(Revisions.HISTORY).orElseThrow())
        .hasSize(2000)
        .endsWith("10,11,12");
  }

  @Test
  void repairsANonNumericRevision() {
    assertThat(Revisions.of(Revisions.withRevision(replicaSet("x", ""), DEPLOYMENT, 2, VERSION)))
        .isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"1.37, true", "1.38, false"})
  void theNameOfAWorkloadIsNotCopiedSince138(String version, boolean isCopied) {
    String key = "scheduling.k8s.io/workload-name";
    ReplicaSet marked =
        Revisions.withRevision(
            new ReplicaSet(),
            DEPLOYMENT.withAnnotation(key, "a"),
            1,
            KubernetesRelease.of(version).version());

    assertThat(marked.annotation(key).isPresent()).isEqualTo(isCopied);
  }
}
