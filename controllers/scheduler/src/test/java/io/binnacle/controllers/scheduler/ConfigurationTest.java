package io.binnacle.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class ConfigurationTest {
  @TempDir Path directory;

  @Test
  void profilesHaveTheirOwnPlugins() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("scheduler.yaml"),
            """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            profiles:
            - schedulerName: default-scheduler
            - schedulerName: packing
              pluginConfig:
              - name: NodeResourcesFit
                args: {scoringStrategy: {type: MostAllocated, resources: [{name: cpu, weight: 1}]}}
              plugins:
                multiPoint: {disabled: [{name: TaintToleration}]}
                score: {disabled: [{name: "*"}], enabled: [{name: NodeResourcesFit, weight: 5}]}
            """);
    Path data = Files.createDirectory(directory.resolve("data"));
    ObjectValue settings = ObjectValue.of("config", Value.of(file.toString()));
    try (TestCluster cluster = TestCluster.start(data, Map.of("scheduler", settings))) {
      SchedulingCluster scheduling = new SchedulingCluster(cluster);
      scheduling.createNode("a", "", "");
      scheduling.createPod("first", "500m", "");
      scheduling.awaitNode("first", "a");
      scheduling.createNode("b", "", "");

      scheduling.createPod("spread", "100m", "");
      scheduling.awaitNode("spread", "b");
      scheduling.createPod("packed", "500m", "schedulerName: packing");
      scheduling.awaitNode("packed", "a");
      assertThat(scheduling.event("packed", "Scheduled").text("reportingComponent"))
          .contains("packing");

      scheduling.createNode("tainted", "", "taints: [{key: own, effect: NoSchedule}]");
      String ofTainted = "nodeSelector: {kubernetes.io/hostname: tainted}";
      scheduling.createPod("careless", "1", "schedulerName: packing\n  " + ofTainted);
      scheduling.awaitNode("careless", "tainted");
      scheduling.createPod("careful", "1", ofTainted);
      scheduling.awaitMessage(
          "careful",
          "0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match"
              + " Pod's node affinity/selector. preemption: 0/3 nodes"
              + " are available: 3 Preemption is not helpful for scheduling.");
      assertThat(scheduling.nodeOf("careful")).isEmpty();
    }
  }

  @Test
  void aServerDoesNotStartWithASchedulerThatCannotRun() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("scheduler.yaml"),
            """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            extenders: [{prioritizeVerb: prioritize}]
            """);
    ObjectValue settings = ObjectValue.of("config", Value.of(file.toString()));
    assertThatThrownBy(() -> TestCluster.start(directory, Map.of("scheduler", settings)).close())
        .hasMessageContaining(file + ":3: extenders[0].weight: Invalid value: 0");
  }
}
