package io.binnacle.controllers.hollownode;

import static io.binnacle.controllers.cluster.TestCluster.eventually;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportedNodesTest {
  @TempDir private Path directory;

  @Test
  void anExportedNodeReplacesTheDefaultNodeEvenIfItIsNumbered() throws Exception {
    try (TestCluster cluster =
        TestCluster.start(
            directory,
            Map.of("hollow-nodes", TestCluster.parse("{count: 1, yield-to-real-nodes: true}")))) {
      eventually(
          "the default node exists",
          () -> cluster.find(Node.TYPE.resource(), "hollow-0").isPresent());
      cluster.create(
          Node.TYPE.resource(),
          """
              metadata:
                name: hollow-2
                annotations: {binnacle.io/hollow: "true", binnacle.io/exported: "true"}
              """);
      eventually(
          "the default node is gone",
          () -> cluster.find(Node.TYPE.resource(), "hollow-0").isEmpty());
      cluster.remains(
          "only the exported node exists",
          () ->
              cluster.list(Node.TYPE.resource()).stream()
                  .map(it -> AnyObject.of(it).name())
                  .toList()
                  .equals(List.of("hollow-2")));
    }
  }
}
