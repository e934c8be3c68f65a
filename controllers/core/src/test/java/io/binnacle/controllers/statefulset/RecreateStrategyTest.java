package io.binnacle.controllers.statefulset;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.testing.Tier;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class RecreateStrategyTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource SETS = StatefulSet.TYPE.resource();

  private static List<Pod> pods(TestCluster cluster) {
    return Pod.TYPE.views(cluster.list(PODS));
  }

  private static String progress(TestCluster cluster) {
    return Conditions.find(StatefulSet.of(cluster.get(SETS, "db")), "Progressing")
        .map(condition -> condition.status() + " " + condition.message())
        .orElse("");
  }

  private static void run(TestCluster cluster, String pod) {
    eventually(pod + " exists", () -> pods(cluster).stream().map(Pod::name).anyMatch(pod::equals));
    cluster.patch(
        PODS,
        pod,
        "status",
        "status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}");
  }

  @Test
  void noNewPodStartsUntilAllOldOnesAreGone(@TempDir Path directory) throws Exception {
    try (TestCluster cluster =
        TestCluster.start(
            directory, KubernetesRelease.of("1.38").defaults(), "statefulset-controller")) {
      cluster.create(
          SETS,
          """
          metadata: {name: db}
          spec:
            replicas: 2
            updateStrategy: {type: Recreate}
            selector: {matchLabels: {app: db}}
            template:
              metadata: {labels: {app: db}}
              spec: {nodeName: n1, containers: [{name: main, image: old}]}
          """);
      run(cluster, "db-0");
      run(cluster, "db-1");
      assertThat(progress(cluster)).isEmpty();

      cluster.patch(
          SETS, "db", "", "spec: {template: {spec: {containers: [{name: main, image: new}]}}}");
      eventually("both pods terminate", () -> pods(cluster).stream().allMatch(Pod::isBeingDeleted));
      cluster.delete(PODS, "db-0", "gracePeriodSeconds: 0");
      eventually(
          "the deletion is seen",
          () -> StatefulSet.of(cluster.get(SETS, "db")).status().replicas() == 1);
      assertThat(pods(cluster)).map(Pod::name).containsExactly("db-1");
      assertThat(progress(cluster)).isEqualTo("True Deleting old revision pods");

      cluster.delete(PODS, "db-1", "gracePeriodSeconds: 0");
      eventually("it waits for new pods", () -> progress(cluster).contains("Waiting for new"));
      run(cluster, "db-0");
      run(cluster, "db-1");

      eventually(
          "it is complete",
          () -> progress(cluster).equals("False All pods recreated successfully"));
      assertThat(pods(cluster))
          .map(pod -> pod.spec().containers().getFirst().image())
          .containsExactly("new", "new");
    }
  }
}
