package io.binnacle.controllers.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceScoreTest {

  /// Scores a pod with 1 CPU, 1 GiB and a GPU on a node with 4 CPUs, 8 GiB and 2 GPUs that has such
  /// a pod already.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                                  | 62
          type: LeastAllocated                                                                | 62
          type: MostAllocated                                                                 | 37
          {type: MostAllocated, resources: [{name: cpu, weight: 3}, {name: memory}]}          | 43
          {type: MostAllocated, resources: [{name: example.com/gpu, weight: 1}]}              | 100
          {type: RequestedToCapacityRatio, requestedToCapacityRatio: {shape: [{utilization: 0, score: 0}, {utilization: 50, score: 10}, {utilization: 100, score: 0}]}} | 75
          """)
  void comparesResourceUsage(String strategy, long score) {
    PodInfo pod =
        PodInfo.of(
            Pod.of(
                TestCluster.parse(
                    "spec: {containers: [{name: a, resources: {requests: {cpu: 1, memory: 1Gi,"
                        + " example.com/gpu: 1}}}]}")));
    ParsedNode node =
        ParsedNode.of(
            Node.of(
                TestCluster.parse(
                    "{metadata: {name: a}, status: {allocatable: {cpu: 4, memory: 8Gi,"
                        + " example.com/gpu: 2, pods: 10}}}")));
    assertThat(
            ResourceScore.of(TestCluster.parse(strategy))
                .score(
                    pod.requests(),
                    pod.nonZeroRequests(),
                    NodeInfo.of(node, List.of(pod)),
                    DeviceCounter.NONE))
        .isEqualTo(score);
  }
}
