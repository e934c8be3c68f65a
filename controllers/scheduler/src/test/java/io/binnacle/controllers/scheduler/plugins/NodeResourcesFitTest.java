package io.binnacle.controllers.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeResourcesFitTest {
  private static final ResourceScore MOST_GPUS =
      ResourceScore.of(TestCluster.parse("{type: MostAllocated, resources: [{name: x.io/gpu}]}"));

  private final NodeResourcesFit plugin =
      new NodeResourcesFit(
          MOST_GPUS,
          Set.of("hugepages-2Mi", "ignored.io"),
          "x.io/gpu"::equals,
          () -> (_, _) -> new DeviceCounter.Count(4, 2));

  private static PodInfo pod(String requests) {
    return PodInfo.of(
        Pod.of(
            TestCluster.parse(
                "spec: {containers: [{resources: {requests: {%s}}}]}".formatted(requests))));
  }

  private static ParsedNode node(String allocatable) {
    return ParsedNode.of(
        Node.of(TestCluster.parse("status: {allocatable: {pods: 9, %s}}".formatted(allocatable))));
  }

  @Test
  void scoresDevicesUnlessTheNodeAdvertisesTheResource() {
    NodeScorer scorer =
        plugin
            .scorer(pod("x.io/gpu: 1"), NodeSample.of(List.of(), new Cluster()), new Cluster())
            .orElseThrow();
    assertThat(scorer.score(NodeInfo.of(node(""), List.of()))).isEqualTo(75);
    assertThat(scorer.score(NodeInfo.of(node("x.io/gpu: 10"), List.of()))).isEqualTo(10);
  }

  @Test
  void ignoresOnlyExtendedResources() {
    PreFilterResult.Filter result =
        (PreFilterResult.Filter)
            plugin.preFilter(pod("hugepages-2Mi: 2Mi, ignored.io/a: 1"), new Cluster());
    assertThat(result.filter().check(NodeInfo.of(node(""), List.of())).orElseThrow().reasons())
        .containsExactly("Insufficient hugepages-2Mi");
  }

  @Test
  void retriesWhenADeviceClassReplacesADevicePlugin() {
    ClusterChange change =
        new ClusterChange.OfNode(
            Optional.of(node("x.io/gpu: 1")), Optional.of(node("x.io/gpu: 0")));
    assertThat(plugin.mayBeSchedulableAfter(pod("x.io/gpu: 2"), change)).isTrue();
    assertThat(plugin.mayBeSchedulableAfter(pod(""), change)).isFalse();
  }
}
