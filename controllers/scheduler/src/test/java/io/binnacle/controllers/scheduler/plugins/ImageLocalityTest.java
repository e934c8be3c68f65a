package io.binnacle.controllers.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageLocalityTest {

  @ParameterizedTest
  @CsvSource({"1.36, 100", "1.37, 49"})
  void aMissingImageVolumeLowersTheScoreSince137(String version, long score) {
    Cluster cluster = new Cluster();
    cluster.put(
        ParsedNode.of(
            Node.of(
                TestCluster.parse(
                    """
                    metadata: {name: node}
                    status: {images: [{names: ["app:1"], sizeBytes: 1048576000}]}
                    """))));
    PodInfo pod =
        PodInfo.of(
            Pod.of(
                TestCluster.parse(
                    "spec: {containers: [{image: 'app:1'}], volumes: [{image: {reference: data}}]}")));
    NodeInfo node = cluster.node("node").orElseThrow();
    ImageLocality plugin = new ImageLocality(KubernetesRelease.of(version).defaults().version());
    assertThat(
            plugin
                .scorer(pod, NodeSample.of(List.of(node), cluster), cluster)
                .orElseThrow()
                .score(node))
        .isEqualTo(score);
  }
}
