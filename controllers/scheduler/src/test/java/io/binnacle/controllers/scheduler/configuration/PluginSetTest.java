package io.binnacle.controllers.scheduler.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import org.junit.jupiter.api.Test;

class PluginSetTest {
  @Test
  void aPluginThatOnlyOneExtensionPointEnablesRunsLast() {
    PluginSet filter =
        PluginSet.of(
            TestCluster.parse("filter: {enabled: [{name: own}, {name: NodePorts}]}"), "filter");
    assertThat(filter.combinedWith(PluginCatalog.defaults()).keySet())
        .startsWith("NodePorts", "SchedulingGates")
        .endsWith("own");
  }
}
