package io.binnacle.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.api.Test;

class RevisionsTest {
  private static final ObjectValue DEPLOYMENT =
      TestCluster.parse(
          """
          metadata:
            annotations:
              kubernetes.io/change-cause: second
              deployment.kubernetes.io/revision: "9"
              kubectl.kubernetes.io/last-applied-configuration: "{}"
          """);

  private static ObjectValue replicaSet(String revision, String history) {
    return Revisions.annotate(
        Revisions.annotate(ObjectValue.empty(), Revisions.REVISION, revision),
        Revisions.HISTORY,
        history);
  }

  @Test
  void theCurrentReplicaSetHasTheAnnotationsOfTheDeployment() {
    ObjectValue marked = Revisions.withRevision(ObjectValue.empty(), DEPLOYMENT, 3);
    assertThat(marked.object("metadata", "annotations").orElseThrow().names())
        .containsExactlyInAnyOrder("kubernetes.io/change-cause", Revisions.REVISION);
    assertThat(Revisions.of(marked)).isEqualTo(3);
    assertThat(Revisions.withRevision(marked, DEPLOYMENT, 2))
        .as("revisions only rise")
        .isEqualTo(marked);
  }

  @Test
  void remembersEarlierRevisionsAsFarAsTheyFit() {
    ObjectValue marked = Revisions.withRevision(replicaSet("4", "1,3"), DEPLOYMENT, 6);
    assertThat(ObjectMeta.annotation(marked, Revisions.HISTORY)).contains("1,3,4");
    String full = "10,".repeat(666) + "11";
    ObjectValue shortened = Revisions.withRevision(replicaSet("12", full), DEPLOYMENT, 13);
    assertThat(ObjectMeta.annotation(shortened, Revisions.HISTORY).orElseThrow())
        .hasSize(2000)
        .endsWith("10,11,12");
  }

  @Test
  void repairsARevisionThatIsNoNumber() {
    assertThat(Revisions.of(Revisions.withRevision(replicaSet("x", ""), DEPLOYMENT, 2)))
        .isEqualTo(2);
  }
}
