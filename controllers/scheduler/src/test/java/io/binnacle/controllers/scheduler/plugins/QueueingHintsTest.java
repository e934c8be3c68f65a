package io.binnacle.controllers.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.SelectorIndex;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.FakeInformer;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QueueingHintsTest {
  private static final TypedInformer<Namespace> NONE = FakeInformer.of(Namespace.TYPE, List.of());
  private static final String SPREAD =
      """
      nodeSelector: {pool: x}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone,
        whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: x}}}]
      """;

  private final SchedulingPlugin spread =
      new PodTopologySpread(
          new WorkloadSelectors(
              SelectorIndex.ofServices(FakeInformer.of(Service.TYPE, List.of())), Map.of()),
          List.of(),
          false,
          KubernetesRelease.DEFAULT.version());
  private final SchedulingPlugin affinity =
      new InterPodAffinity(NONE, 1, /* ignoresExistingPods= */ false);

  private static PodInfo pod(String metadata, String spec) {
    return PodInfo.of(
        Pod.of(
            TestCluster.parse(
                "{metadata: {namespace: a, labels: {app: x}, %s}, spec: {%s}}"
                    .formatted(metadata, spec))));
  }

  private static Optional<ParsedNode> node(String labels) {
    return Optional.of(
        ParsedNode.of(Node.of(TestCluster.parse("metadata: {labels: {%s}}".formatted(labels)))));
  }

  private static ClusterChange relabeled(String before, String after) {
    return new ClusterChange.OfNode(node(before), node(after));
  }

  @Test
  void spreadRetriesWhenANodeNoLongerCounts() {
    PodInfo pod = pod("uid: a", SPREAD);
    assertThat(spread.mayBeSchedulableAfter(pod, relabeled("zone: b, pool: x", "zone: b")))
        .isTrue();
    assertThat(spread.mayBeSchedulableAfter(pod, relabeled("zone: b, rack: x", "zone: b")))
        .isFalse();
  }

  @Test
  void spreadRetriesOnlyWhenATerminatingPodIsGone() {
    PodInfo waiting = pod("uid: a", SPREAD);
    Optional<PodInfo> running = Optional.of(pod("uid: b", ""));
    Optional<PodInfo> terminating =
        Optional.of(pod("uid: b, deletionTimestamp: '2026-01-01T00:00:00Z'", ""));

    assertThat(spread.mayBeSchedulableAfter(waiting, new ClusterChange.OfPod(running, terminating)))
        .isFalse();
    assertThat(
            spread.mayBeSchedulableAfter(
                waiting, new ClusterChange.OfPod(terminating, Optional.empty())))
        .isTrue();
  }

  @Test
  void nodeAffinityRetriesWhenANodeMatchesTheAffinityOfTheProfile() {
    ObjectValue added =
        TestCluster.parse(
            """
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]
            """);
    SchedulingPlugin plugin = NodeAffinity.of(added);
    assertThat(plugin.mayBeSchedulableAfter(pod("uid: a", ""), relabeled("", "pool: x"))).isTrue();
    assertThat(plugin.mayBeSchedulableAfter(pod("uid: a", ""), relabeled("", "zone: a"))).isFalse();
  }

  @Test
  void podAffinityRetriesWhenANodeLeavesTheDomainThatAnotherPodClaims() {
    PodInfo pod = pod("uid: a", "");
    assertThat(affinity.mayBeSchedulableAfter(pod, relabeled("zone: a", "zone: b"))).isTrue();
    assertThat(affinity.mayBeSchedulableAfter(pod, relabeled("zone: a", "zone: a"))).isFalse();
    ClusterChange removal = new ClusterChange.OfNode(node("zone: a"), Optional.empty());
    assertThat(affinity.mayBeSchedulableAfter(pod, removal)).isTrue();
  }

  @Test
  void podAffinityRetriesWhenThePodMayBeTheFirstOfItsGroup() {
    PodInfo pod =
        pod(
            "uid: a",
            """
            affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
              {topologyKey: zone, labelSelector: {matchLabels: {app: x}}}]}}
            """);
    ClusterChange removal =
        new ClusterChange.OfPod(Optional.of(pod("uid: b", "")), Optional.empty());
    assertThat(affinity.mayBeSchedulableAfter(pod, removal)).isTrue();
  }
}
