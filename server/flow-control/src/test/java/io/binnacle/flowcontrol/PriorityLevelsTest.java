package io.binnacle.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.bootstrap.FlowControlObjects;
import io.binnacle.flowcontrol.PriorityLevelSpec.Queuing;
import io.binnacle.flowcontrol.SeatAllocation.Claimant;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.model.UserInfo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// How the server's seats are divided among the default priority levels.
final class PriorityLevelsTest {
  private final SimulatedTime time = new SimulatedTime();
  private final Metrics metrics = new Metrics();
  private final FlowControlMetrics flowMetrics =
      new FlowControlMetrics(metrics.registry(), metrics.inflight());
  private final PriorityLevels levels = new PriorityLevels(600, time::nanoTime, time, flowMetrics);

  PriorityLevelsTest() {
    levels.configure(
        new FlowControlObjects()
            .bootstrapObjects().stream()
                .filter(object -> object.text("kind").orElse("").startsWith("Priority"))
                .flatMap(object -> PriorityLevelSpec.of(object).stream())
                .toList());
  }

  @AfterEach
  void close() {
    metrics.close();
  }

  private Map<String, Integer> seats() {
    return levels.all().stream()
        .collect(Collectors.toMap(level -> level.spec().name(), PriorityLevel::currentSeats));
  }

  private List<SeatRequest> begin(String level, int count) {
    List<SeatRequest> requests = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String user = "user " + i;
      levels
          .find(level)
          .orElseThrow()
          .seats()
          .begin(
              new Flow(
                  FlowSchema.DEFAULT_CATCH_ALL,
                  user,
                  ShuffleSharding.hash("s", user),
                  flowMetrics.meter(level, "s")),
              new PathAccess(UserInfo.of(user), "get", "/"),
              WorkEstimate.ofSeats(1),
              false)
          .ifPresent(requests::add);
    }
    return requests;
  }

  @Test
  void idleLevelsHaveTheSeatsThatKubeApiserverGivesThem() {
    assertThat(seats())
        .containsExactlyInAnyOrderEntriesOf(
            Map.of(
                "catch-all", 30,
                "exempt", 0,
                "global-default", 56,
                "leader-election", 58,
                "node-high", 170,
                "system", 117,
                "workload-high", 114,
                "workload-low", 56));
  }

  @Test
  void aBusyLevelBorrowsWhatOthersDoNotUseAndReturnsItLater() {
    List<SeatRequest> requests = begin("workload-low", 2000);
    assertThat(requests).hasSize(2000);
    time.advanceMillis(10_000);
    levels.adjust();
    Map<String, Integer> busy = seats();
    // All but what the others keep in any case: 602 less 13, 24, 25, 73, 50 and 49.
    int borrower = busy.getOrDefault("workload-low", 0);
    assertThat(borrower).isBetween(365, 368);
    assertThat(busy).containsEntry("node-high", 73).containsEntry("leader-election", 25);
    assertThat(requests.stream().filter(request -> request.state() == SeatRequest.State.HANDLED))
        .hasSize(borrower);

    begin("node-high", 98);
    time.advanceMillis(10_000);
    levels.adjust();
    // A level gets back at once what is its own.
    assertThat(seats().get("node-high")).isGreaterThanOrEqualTo(98);
  }

  @Test
  void exemptRequestsReduceWhatOthersHave() {
    assertThat(begin("exempt", 500)).hasSize(500);
    time.advanceMillis(10_000);
    levels.adjust();
    assertThat(seats())
        .containsEntry("exempt", 500)
        .containsEntry("catch-all", 13)
        .containsEntry("workload-low", 24);
  }

  @Test
  void levelsOfDeletedObjectsStayUntilTheirRequestsHaveEnded() {
    List<SeatRequest> requests = begin("workload-low", 1);
    levels.configure(
        List.of(PriorityLevelSpec.DEFAULT_EXEMPT, PriorityLevelSpec.DEFAULT_CATCH_ALL));
    assertThat(seats().keySet()).containsExactlyInAnyOrder("catch-all", "exempt", "workload-low");
    levels.find("workload-low").orElseThrow().seats().end(requests.getFirst());
    levels.adjust();
    assertThat(seats().keySet()).containsExactlyInAnyOrder("catch-all", "exempt");
  }

  @Test
  void requestsLeaveADeletedLevelThatHadNoSeats() {
    PriorityLevelSpec jail =
        new PriorityLevelSpec(
            "jail", "", false, 0, 0, Optional.of(0), Optional.of(new Queuing(1, 10, 1)));
    levels.configure(
        List.of(PriorityLevelSpec.DEFAULT_EXEMPT, PriorityLevelSpec.DEFAULT_CATCH_ALL, jail));
    SeatRequest request = begin("jail", 1).getFirst();
    assertThat(request.state()).isEqualTo(SeatRequest.State.WAITING);
    levels.configure(
        List.of(PriorityLevelSpec.DEFAULT_EXEMPT, PriorityLevelSpec.DEFAULT_CATCH_ALL));
    assertThat(request.state()).isEqualTo(SeatRequest.State.HANDLED);
  }

  @Test
  void theLargestValidNumbersNeitherFillTheHeapNorOverflow() {
    String object =
        """
        {"metadata":{"name":"vast"},"spec":{"limited":{
        "nominalConcurrencyShares":2147483647,"borrowingLimitPercent":2147483647,
        "limitResponse":{"queuing":{"queues":10000000,"handSize":2}}}}}\
        """;
    PriorityLevelSpec vast =
        PriorityLevelSpec.of(JsonReader.readStored(object.getBytes(StandardCharsets.UTF_8)))
            .orElseThrow();
    levels.configure(
        List.of(PriorityLevelSpec.DEFAULT_EXEMPT, PriorityLevelSpec.DEFAULT_CATCH_ALL, vast));
    assertThat(seats()).containsEntry("vast", 600);
    LevelSeats level = levels.find("vast").orElseThrow().seats();
    assertThat(level.<Integer>view(view -> view.queues().size())).isEqualTo(4096);
    assertThat(begin("vast", 1).getFirst().state()).isEqualTo(SeatRequest.State.HANDLED);
  }

  @Test
  void allocationsAreProportionalWithinTheirLimits() {
    List<Claimant> claimants =
        List.of(new Claimant(10, 0, 100), new Claimant(20, 15, 25), new Claimant(30, 0, 12));
    double fraction = SeatAllocation.fairFraction(claimants, 67);
    assertThat(claimants.stream().map(claimant -> claimant.seatsAt(fraction)))
        .satisfiesExactly(
            first -> assertThat(first).isCloseTo(30, within(1e-6)),
            second -> assertThat(second).isEqualTo(25),
            third -> assertThat(third).isEqualTo(12));
    assertThat(SeatAllocation.fairFraction(List.of(new Claimant(4, 1, 9)), 2)).isEqualTo(0.5);
  }

  @Test
  void retryDelayGrowsWithRejections() {
    RetryDelay delay = new RetryDelay();
    List<Integer> delays = new ArrayList<>();
    for (int second = 100; second < 130; second++) {
      int latest = 0;
      for (int i = 0; i < 100; i++) {
        latest = delay.refuse(second);
      }
      delays.add(latest);
    }
    assertThat(delays).startsWith(1, 2, 2, 4, 4, 4, 4, 8).endsWith(16);
    assertThat(delay.refuse(1000)).isEqualTo(15);
  }
}
