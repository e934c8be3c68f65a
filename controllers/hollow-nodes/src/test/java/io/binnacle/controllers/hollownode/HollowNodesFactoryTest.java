package io.binnacle.controllers.hollownode;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.Test;
import java.util.Map;
import java.nio.file.Path;
import io.binnacle.controllers.cluster.TestCluster;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
