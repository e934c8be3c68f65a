package io.binnacle.controllers.nodettl;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Node;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTtlControllerTest {
  @TempDir static Path directory;

  @ParameterizedTest
  @CsvSource({
    "NONE, 0, NONE",
    "NONE, 100, NONE",
    "NONE, 101, SHORT",
    "SHORT, 90, SHORT",
    "SHORT, 89, NONE",
    "NONE, 5000, LONGEST",
    "LONGEST, 1800, LONGEST",
    "LONGEST, 1, NONE",
  })
  void theTimeGrowsWithTheCluster(KubeletCacheTtl before, int nodes, KubeletCacheTtl after) {
    assertThat(before.next(nodes)).isEqualTo(after);
  }

  private static boolean hasAll(TestCluster cluster, String seconds) {
    return cluster.list(Node.TYPE.resource()).stream()
        .map(node -> AnyObject.of(node).annotation("node.alpha.kubernetes.io/ttl"))
        .allMatch(Optional.of(seconds)::equals);
  }

  @Test
  void allNodesAreAnnotated() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "ttl-controller")) {
      cluster.create(Node.TYPE.resource(), "{metadata: {name: node-0}}");
      eventually("a small cluster caches nothing", () -> hasAll(cluster, "0"));
      for (int i = 1; i <= 100; i++) {
        cluster.create(Node.TYPE.resource(), "{metadata: {name: node-%d}}".formatted(i));
      }
      eventually("a larger one does", () -> hasAll(cluster, "15"));
      cluster.patch(
          Node.TYPE.resource(),
          "node-7",
          "",
          "metadata: {annotations: {node.alpha.kubernetes.io/ttl: \"7\"}}");
      eventually("a wrong time is corrected", () -> hasAll(cluster, "15"));
    }
  }
}
