package io.binnacle.controllers.hollownode;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HollowNodesFactoryTest {
  @Test
  void aServerDoesNotStartWithNodesThatItCannotCreate(@TempDir Path directory) {
    assertThatThrownBy(
            () ->
                TestCluster.start(
                        directory,
                        Map.of("hollow-nodes", TestCluster.parse("{count: 1, zones: [zone a]}")))
                    .close())
        .hasMessageContaining("controllers.hollow-nodes.zones: Invalid value");
  }
}
