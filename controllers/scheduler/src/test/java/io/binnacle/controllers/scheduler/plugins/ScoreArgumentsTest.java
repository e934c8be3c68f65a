package io.binnacle.controllers.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.FakeInformer;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScoreArgumentsTest {
  private static final NodeInfo NODE =
      NodeInfo.of(
          ParsedNode.of(
              Node.of(
                  TestCluster.parse(
                      """
                  metadata: {name: a, labels: {zone: a}}
                  status: {allocatable: {cpu: "4", memory: "4", a.io/gpu: "4"}}
                  """))),
          List.of());

  private static PodInfo pod(String spec) {
    return PodInfo.of(
        Pod.of(
            TestCluster.parse("{metadata: {namespace: a, uid: a}, spec: {%s}}".formatted(spec))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cpu: "2", memory: "2", a.io/gpu: "4" |                                           | 75
          cpu: "2"                             |                                           | 62
          cpu: "2", memory: "2", a.io/gpu: "4" | {name: cpu}, {name: memory}, {name: a.io/gpu} | 63
          cpu: "2", memory: "2"                | {name: cpu}, {name: memory}, {name: a.io/gpu} | 75
          cpu: "2", dra.io/gpu: "2"            | {name: cpu}, {name: dra.io/gpu}           | 81
          """)
  void balancesTheConfiguredResources(String requests, String resources, long score) {
    SchedulingPlugin plugin =
        NodeResourcesBalancedAllocation.of(
            TestCluster.parse("resources: [" + Objects.toString(resources, "") + "]"),
            () -> (_, _) -> new DeviceCounter.Count(8, 2),
            KubernetesRelease.DEFAULT.version());
    PodInfo pod = pod("containers: [{resources: {requests: {" + requests + "}}}]");
    assertThat(
            plugin
                .scorer(pod, NodeSample.of(List.of(), new Cluster()), new Cluster())
                .orElseThrow()
                .score(NODE))
        .isEqualTo(score);
  }

  @Test
  void scoresTheBalanceInsteadOfItsChangeUntil135() {
    SchedulingPlugin plugin =
        NodeResourcesBalancedAllocation.of(
            ObjectValue.empty(), () -> DeviceCounter.NONE, KubernetesRelease.of("1.35").version());
    PodInfo pod = pod("containers: [{resources: {requests: {cpu: '2'}}}]");
    assertThat(
            plugin
                .scorer(pod, NodeSample.of(List.of(), new Cluster()), new Cluster())
                .orElseThrow()
                .score(NODE))
        .isEqualTo(75);
  }

  @Test
  void thePreferencesOfExistingPodsCanBeIgnored() {
    Cluster cluster = new Cluster();
    cluster.put(NODE.node());
    cluster.put(
        pod(
            """
            nodeName: a, affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution:
              [{weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: {}}}]}}
            """));
    for (boolean ignores : List.of(false, true)) {
      SchedulingPlugin plugin =
          new InterPodAffinity(FakeInformer.of(Namespace.TYPE, List.of()), 1, ignores);
      assertThat(plugin.scorer(pod(""), NodeSample.of(List.of(), new Cluster()), cluster).isEmpty())
          .isEqualTo(ignores);
    }
  }
}
