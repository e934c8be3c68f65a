package io.binnacle.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.flowcontrol.CollectionSizes.Size;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.SelectorRequirements;
import io.binnacle.spi.authorization.SelectorRequirements.Operator;
import io.binnacle.spi.authorization.SelectorRequirements.Requirement;
import io.binnacle.spi.model.UserInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkEstimatorTest {
  private static final int WIDEST = 37;

  private final Metrics metrics = new Metrics();
  private final FlowControlMetrics flowMetrics =
      new FlowControlMetrics(metrics.registry(), metrics.inflight());
  private final WatchCounts watches = new WatchCounts();

  @AfterEach
  void close() {
    metrics.close();
  }

  private static ResourceAccess access(String verb, String namespace, String name) {
    return new ResourceAccess(UserInfo.of("a"), verb, "", "v1", "pods", "", namespace, name);
  }

  private WorkEstimate estimate(ResourceAccess access, String query, Optional<Size> size) {
    return new WorkEstimator(_ -> size, watches)
        .estimate(access, Query.parse(query), WIDEST, flowMetrics.meter("l", "s"));
  }

  @ParameterizedTest
  @CsvSource({
    "list,  '',                                        '', 5000, 10",
    "list,  '',                                        '',   50,  4",
    "list,  limit=20,                                  '', 5000,  2",
    "list,  limit=many,                                '', 5000, 10",
    "list,  '',                                        p1, 5000,  1",
    "list,  '',                                        '',    0,  1",
    "list,  limit=200,                                 '', 5000, 10",
    "list,  limit=200&continue=a,                      '', 5000, 15",
    "list,  limit=200&resourceVersion=77,              '', 5000, 15",
    "list,  limit=200&resourceVersion=0,               '', 5000, 10",
    "list,  limit=20&continue=a&labelSelector=b,       '',  500, 19",
    "list,  resourceVersion=7&resourceVersionMatch=Exact, '', 5000, 37",
    "list,  resourceVersion=7&resourceVersionMatch=NotOlderThan&limit=200, '', 5000, 10",
    "get,   '',                                        p1, 5000,  1",
    "watch, resourceVersion=77,                        '', 5000,  1",
    "watch, '',                                        '', 5000, 10",
    "watch, resourceVersion=0,                         '', 5000, 10",
    "watch, resourceVersion=77&sendInitialEvents=true, '', 5000, 10",
    "watch, resourceVersion=77&sendInitialEvents=false,'', 5000,  1",
  })
  void listsTakeSeatsByTheirSize(String verb, String query, String name, long pods, int seats) {
    assertThat(estimate(access(verb, "", name), query, Optional.of(new Size(pods, 7_400))))
        .isEqualTo(WorkEstimate.ofSeats(seats));
  }

  @Test
  void listsOfOtherServersTakeOneSeat() {
    assertThat(estimate(access("list", "", ""), "", Optional.empty()))
        .isEqualTo(WorkEstimate.ofSeats(1));
  }

  @Test
  void writesTakeSeatsByTheWatchesThatTheyConcern() {
    List<Runnable> ends = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      ends.add(watches.add(access("watch", "", "")));
      ends.add(watches.add(access("watch", "a", "")));
      ends.add(watches.add(access("watch", "b", "")));
      ends.add(watches.add(ofNode()));
    }
    long fiveMillis = 5_000_000;
    assertThat(estimate(access("update", "a", "p"), "", Optional.empty()))
        .isEqualTo(new WorkEstimate(1, 6, fiveMillis));
    assertThat(estimate(access("update", "c", "p"), "", Optional.empty()))
        .isEqualTo(new WorkEstimate(1, 3, fiveMillis));
    for (int i = 0; i < 170; i++) {
      ends.add(watches.add(access("watch", "", "")));
    }
    assertThat(estimate(access("delete", "c", "p"), "", Optional.empty()))
        .as("no more than ten seats, but for longer")
        .isEqualTo(new WorkEstimate(1, 10, 2 * fiveMillis));
    ends.forEach(Runnable::run);
    assertThat(estimate(access("update", "a", "p"), "", Optional.empty()))
        .isEqualTo(WorkEstimate.ofSeats(1));
  }

  private static ResourceAccess ofNode() {
    return new ResourceAccess(
        UserInfo.of("a"),
        "watch",
        "",
        "v1",
        "pods",
        "",
        "",
        "",
        new SelectorRequirements(
            List.of(new Requirement("spec.nodeName", Operator.IN, List.of("n"))), List.of()));
  }
}
