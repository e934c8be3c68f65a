package io.binnacle.examples.tenant;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.scheduler.ClusterEvent;
import io.binnacle.spi.scheduler.Filter;
import io.binnacle.spi.scheduler.NodeInfo;
import io.binnacle.spi.scheduler.Rejection;
import io.binnacle.spi.scheduler.Scorer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TenantIsolationTest {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");

  private final TenantIsolation plugin = new TenantIsolation("tenant");

  private record FakeNode(List<ObjectValue> pods) implements NodeInfo {
    @Override
    public ObjectValue node() {
      return ObjectValue.empty();
    }

    @Override
    public long allocatable(String resource) {
      return 0;
    }

    @Override
    public long requested(String resource) {
      return 0;
    }
  }

  private static ObjectValue pod(String tenant) {
    return ObjectValue.empty().withAt(Value.of(tenant), "metadata", "labels", "tenant");
  }

  private static NodeInfo node(ObjectValue... pods) {
    return new FakeNode(List.of(pods));
  }

  @Test
  void onlyPodsOfAnotherTenantExcludeANode() throws Exception {
    Filter filter = plugin.preFilter(pod("red"), List.of()).orElseThrow();
    assertEquals(Optional.empty(), filter.filter(node(pod("red"), ObjectValue.empty())));
    assertEquals(
        Optional.of(Rejection.resolvable("node(s) had pods of another tenant")),
        filter.filter(node(pod("blue"))));
    assertEquals(Optional.empty(), plugin.preFilter(ObjectValue.empty(), List.of()));
  }

  @Test
  void theNodeWithMostPodsOfTheTenantIsBest() throws Exception {
    Scorer scorer = plugin.preScore(pod("red"), List.of()).orElseThrow();
    long[] scores = {
      scorer.score(node()),
      scorer.score(node(pod("red"))),
      scorer.score(node(pod("red"), pod("red")))
    };
    scorer.normalizeScores(scores);
    assertArrayEquals(new long[] {0, 50, 100}, scores);
  }

  @Test
  void aRejectedPodIsRetriedWhenAPodLeaves() {
    Optional<ObjectValue> blue = Optional.of(pod("blue"));
    assertTrue(
        plugin.mayBeSchedulableAfter(pod("red"), new ClusterEvent(PODS, blue, Optional.empty())));
    assertFalse(plugin.mayBeSchedulableAfter(pod("red"), new ClusterEvent(PODS, blue, blue)));
  }
}
