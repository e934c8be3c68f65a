package io.binnacle.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.nodelifecycle.NodeTaints.Eviction;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.NodeSpec;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTaintsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  /// Taints are written as `key:effect`, those of this controller without their prefix.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Ready=True                       |                                  | POSTPONED |
          Ready=True                       | not-ready:NoSchedule             | POSTPONED |
          Ready=True                       | not-ready:NoExecute              | ALLOWED   |
          Ready=False                      |                                  | POSTPONED | not-ready:NoSchedule
          Ready=False                      |                                  | ALLOWED   | not-ready:NoSchedule not-ready:NoExecute
          Ready=False                      | not-ready:NoExecute              | POSTPONED | not-ready:NoExecute not-ready:NoSchedule
          Ready=False                      | unreachable:NoExecute            | POSTPONED | not-ready:NoSchedule not-ready:NoExecute
          Ready=Unknown                    | not-ready:NoExecute              | POSTPONED | unreachable:NoSchedule unreachable:NoExecute
          Ready=Unknown                    | unreachable:NoExecute            | STOPPED   | unreachable:NoSchedule
          Ready=true                       |                                  | ALLOWED   |
          Ready=Maybe                      | not-ready:NoExecute              | ALLOWED   | not-ready:NoExecute
          DiskPressure=True                | not-ready:NoExecute              | POSTPONED | not-ready:NoExecute disk-pressure:NoSchedule
          DiskPressure=False               | disk-pressure:NoSchedule         | POSTPONED |
          DiskPressure=Unknown             | disk-pressure:NoSchedule         | POSTPONED |
          MemoryPressure=True PIDPressure=True NetworkUnavailable=True | | POSTPONED | memory-pressure:NoSchedule network-unavailable:NoSchedule pid-pressure:NoSchedule
          unschedulable Ready=True         |                                  | POSTPONED | unschedulable:NoSchedule
          Ready=True                       | unschedulable:NoSchedule         | POSTPONED |
          Ready=True                       | own:NoSchedule own:NoExecute     | STOPPED   | own:NoSchedule own:NoExecute
          Ready=True                       | disk-pressure:PreferNoSchedule   | POSTPONED | disk-pressure:PreferNoSchedule
          """)
  void followConditions(String state, String before, Eviction eviction, String after) {
    ObjectValue node = node(state).withAt(taints(before), "spec", "taints");
    assertThat(
            new NodeSpec().withTaints(NodeTaints.of(Node.of(node), eviction, NOW)).taints().json())
        .isEqualTo(withTimes(taints(after), taints(before)));
  }

  private static ObjectValue node(String state) {
    StringBuilder conditions = new StringBuilder();
    for (String part : state.split(" ", -1)) {
      if (part.contains("=")) {
        conditions.append("{type: %s, status: \"%s\"},".formatted((Object[]) part.split("=", 2)));
      }
    }
    return TestCluster.parse(
        "{spec: {unschedulable: %b}, status: {conditions: [%s]}}"
            .formatted(state.contains("unschedulable"), conditions));
  }

  private static ListValue taints(String texts) {
    if (texts == null) {
      return ListValue.empty();
    }
    StringBuilder taints = new StringBuilder();
    for (String text : texts.split(" ", -1)) {
      String[] parts = text.split(":", 2);
      taints.append(
          "{key: %s%s, effect: %s},"
              .formatted(parts[0].equals("own") ? "" : "node.kubernetes.io/", parts[0], parts[1]));
    }
    return (ListValue) TestCluster.parse("taints: [" + taints + "]").get("taints").orElseThrow();
  }

  /// New taints have the time at which they were added.
  private static ListValue withTimes(ListValue after, ListValue before) {
    return new ListValue(
        after.items().stream()
            .map(
                taint ->
                    before.items().contains(taint)
                        ? taint
                        : ((ObjectValue) taint).with("timeAdded", Value.of(NOW.toString())))
            .toList());
  }
}
