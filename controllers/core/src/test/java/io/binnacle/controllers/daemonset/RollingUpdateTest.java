package io.binnacle.controllers.daemonset;

import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollingUpdateTest {
  @ParameterizedTest
  @CsvSource({"10%, 0, 0", "0, 10%, 0", "1, 0, 1"})
  void percentagesOfNoNodesAllowNoDeletion(String maxUnavailable, String maxSurge, int deleted) {
    DaemonSet daemonSet =
        DaemonSet.of(
            parse(
                """
            spec:
              updateStrategy:
                type: RollingUpdate
                rollingUpdate: {maxUnavailable: %s, maxSurge: %s}
            """
                    .formatted(maxUnavailable, maxSurge)));
    Node node =
        Node.of(parse("{metadata: {name: one}, spec: {taints: [{key: a, effect: NoSchedule}]}}"));
    DaemonState state =
        DaemonState.of(daemonSet, "new", List.of(node), List.of(readyPodOn("one")), Instant.EPOCH);
    assertThat(new RollingUpdate(state).plan().surplus()).hasSize(deleted);
  }

  @Test
  void surgeWaitsForThePodOfADeletedNode() {
    DaemonSet daemonSet =
        DaemonSet.of(
            parse("spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}}"));
    Node node = Node.of(parse("metadata: {name: one}"));
    List<Pod> pods = List.of(readyPodOn("deleted"), readyPodOn("one"));
    DaemonState state = DaemonState.of(daemonSet, "new", List.of(node), pods, Instant.EPOCH);

    assertThat(new RollingUpdate(state).plan()).isEqualTo(new PodPlan(List.of(), List.of()));
  }

  private static Pod readyPodOn(String node) {
    return Pod.of(
        parse(
            "{spec: {nodeName: %s}, status: {conditions: [{type: Ready, status: 'True'}]}}"
                .formatted(node)));
  }
}
