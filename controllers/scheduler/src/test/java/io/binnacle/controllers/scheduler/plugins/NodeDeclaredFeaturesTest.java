package io.binnacle.controllers.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDeclaredFeaturesTest {
  private static final String RULE = "[{restartPolicyRules: [{action: RestartAllContainers}]}]";

  private final SchedulingPlugin plugin = new NodeDeclaredFeatures();

  private static PodInfo pod(String spec) {
    return PodInfo.of(Pod.of(TestCluster.parse("spec: {%s}".formatted(spec))));
  }

  private static ParsedNode node(String features) {
    return ParsedNode.of(
        Node.of(TestCluster.parse("status: {declaredFeatures: [%s]}".formatted(features))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "containers: " + RULE + " | RestartAllContainersOnContainerExits",
        "initContainers: " + RULE + " | RestartAllContainersOnContainerExits",
        "hostNetwork: true, hostUsers: false | UserNamespacesHostNetworkSupport"
      })
  void rejectsNodesUntilTheyDeclareTheFeature(String spec, String feature) {
    NodeFilter filter =
        ((PreFilterResult.Filter) plugin.preFilter(pod(spec), new Cluster())).filter();
    assertThat(filter.check(NodeInfo.of(node("Other"), List.of())))
        .contains(Rejection.unresolvable("node(s) didn't match Pod's required features"));
    assertThat(filter.check(NodeInfo.of(node(feature), List.of()))).isEmpty();
    ClusterChange upgrade =
        new ClusterChange.OfNode(Optional.of(node("Other")), Optional.of(node(feature)));
    assertThat(plugin.mayBeSchedulableAfter(pod(spec), upgrade)).isTrue();
  }

  @Test
  void skipsOrdinaryPods() {
    PodInfo pod = pod("hostNetwork: true, containers: [{restartPolicyRules: [{action: Restart}]}]");
    assertThat(plugin.preFilter(pod, new Cluster())).isEqualTo(PreFilterResult.skip());
  }
}
