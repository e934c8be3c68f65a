package io.binnacle.controllers.hollownode;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static io.binnacle.controllers.cluster.TestCluster.remains;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.meta.ObjectMeta;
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
          "the default node exists", () -> cluster.find(HollowNode.NODES, "hollow-0").isPresent());
      var _ =
          cluster.create(
              HollowNode.NODES,
              """
              metadata:
                name: hollow-2
                annotations: {binnacle.io/hollow: "true", binnacle.io/exported: "true"}
              """);
      eventually(
          "the default node is gone", () -> cluster.find(HollowNode.NODES, "hollow-0").isEmpty());
      remains(
          "only the exported node exists",
          () ->
              cluster.list(HollowNode.NODES).stream()
                  .map(ObjectMeta::name)
                  .toList()
                  .equals(List.of("hollow-2")));
    }
  }
}
