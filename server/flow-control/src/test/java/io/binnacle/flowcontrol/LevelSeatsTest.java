package io.binnacle.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.flowcontrol.PriorityLevelSpec.Queuing;
import io.binnacle.flowcontrol.SeatRequest.State;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.model.UserInfo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Requests of a priority level in simulated time.
final class LevelSeatsTest {
  private static final Queuing QUEUING = new Queuing(64, 50, 6);

  private final SimulatedTime time = new SimulatedTime();
  private final Metrics metrics = new Metrics();
  private final FlowControlMetrics flowMetrics =
      new FlowControlMetrics(metrics.registry(), metrics.inflight());

  /// The seat-milliseconds that each flow has had.
  private final Map<String, Long> served = new HashMap<>();

  /// The longest time that a request of each flow has waited, in milliseconds.
  private final Map<String, Long> waits = new HashMap<>();

  private final Set<Waiting> waiting = new LinkedHashSet<>();

  @AfterEach
  void close() {
    metrics.close();
  }

  private LevelSeats level(int seats, Optional<Queuing> queuing) {
    PriorityLevelSpec spec = new PriorityLevelSpec("l", "", false, 1, 0, Optional.empty(), queuing);
    LevelSeats level = new LevelSeats(spec, time::nanoTime, time, flowMetrics.levelMeter("l"));
    level.configure(spec, seats);
    return level;
  }

  private Optional<SeatRequest> begin(
      LevelSeats level, String flow, WorkEstimate work, boolean patient) {
    return level.begin(
        new Flow(
            FlowSchema.DEFAULT_CATCH_ALL,
            flow,
            ShuffleSharding.hash("s", flow),
            flowMetrics.meter("l", "s")),
        new PathAccess(UserInfo.of(flow), "get", "/"),
        work,
        patient);
  }

  private SeatRequest begin(LevelSeats level, String flow, int seats) {
    return begin(level, flow, WorkEstimate.ofSeats(seats), false).orElseThrow();
  }

  /// A client that sends a request, and the next one when that was handled.
  ///
  /// @param millis how long a request is handled
  /// @param pause how long the client waits then
  private record Client(String flow, int seats, long millis, long pause) {}

  /// A request that waits.
  private record Waiting(Client client, SeatRequest request, long arrival) {}

  private void send(LevelSeats level, Client client) {
    SeatRequest request = begin(level, client.flow(), client.seats());
    waiting.add(new Waiting(client, request, time.millis()));
    handleStarted(level);
  }

  private void handleStarted(LevelSeats level) {
    List<Waiting> started =
        waiting.stream().filter(next -> next.request().state() == State.HANDLED).toList();
    waiting.removeAll(started);
    for (Waiting next : started) {
      Client client = next.client();
      waits.merge(client.flow(), time.millis() - next.arrival(), Math::max);
      time.afterMillis(
          client.millis(),
          () -> {
            served.merge(client.flow(), client.millis() * client.seats(), Long::sum);
            level.end(next.request());
            time.afterMillis(client.pause(), () -> send(level, client));
            handleStarted(level);
          });
    }
  }

  @Test
  void aBusyFlowDoesNotDelayAnother() {
    LevelSeats level = level(10, Optional.of(QUEUING));
    for (int i = 0; i < 250; i++) {
      send(level, new Client("busy", 1, 100, 0));
    }
    send(level, new Client("quiet", 1, 5, 1000));
    time.advanceMillis(20_000);
    assertThat(waits.get("busy")).isGreaterThan(1000);
    // At most as long as until one of ten seats is free.
    assertThat(waits.get("quiet")).isLessThanOrEqualTo(100);
  }

  @Test
  void busyFlowsGetEqualPartsWhateverTheirRequestsAre() {
    LevelSeats level = level(12, Optional.of(new Queuing(64, 500, 1)));
    for (int i = 0; i < 100; i++) {
      send(level, new Client("long", 1, 200, 0));
      send(level, new Client("short", 1, 10, 0));
      send(level, new Client("wide", 3, 50, 0));
    }
    time.advanceMillis(30_000);
    long all = served.values().stream().mapToLong(Long::longValue).sum();
    // Wide requests leave some seats free while they wait for enough of them.
    assertThat(all).isGreaterThan(12 * 30_000 * 85 / 100);
    assertThat(served.values())
        .allSatisfy(part -> assertThat(part).isBetween(all * 30 / 100, all * 37 / 100));
  }

  @Test
  void turnBoundsKeepTheLatestTurnWhileNoRequestWaits() {
    LevelSeats level = level(2, Optional.of(QUEUING));
    begin(level, "a", 1);
    time.advanceMillis(1000);
    begin(level, "b", 1);
    assertThat(level.turns().next()).isEqualTo(new FlowControlMetrics.Bounds(1, 1));
  }

  @Test
  void randomChangesLoseNoSeatOrRequest() {
    Random random = new Random(1);
    LevelSeats level = level(4, Optional.of(QUEUING));
    List<SeatRequest> open = new ArrayList<>();
    for (int i = 0; i < 20_000; i++) {
      if (i % 100 == 0) {
        Optional<Queuing> queuing =
            random.nextBoolean()
                ? Optional.of(new Queuing(random.nextInt(2, 9), 3, 2))
                : Optional.empty();
        level.configure(
            new PriorityLevelSpec("l", "", false, 1, 0, Optional.empty(), queuing),
            random.nextInt(1, 9));
      }
      if (open.isEmpty() || random.nextBoolean()) {
        WorkEstimate work =
            new WorkEstimate(
                random.nextInt(1, 4), random.nextInt(6), random.nextLong(3) * 1_000_000);
        begin(level, "flow " + random.nextInt(5), work, random.nextBoolean()).ifPresent(open::add);
      } else {
        SeatRequest request = open.remove(random.nextInt(open.size()));
        if (!level.giveUp(request)) {
          level.end(request);
        }
      }
      time.advanceMillis(random.nextInt(2));
    }
    level.configure(PriorityLevelSpec.DEFAULT_CATCH_ALL, 2);
    while (!open.isEmpty()) {
      time.advanceMillis(100);
      List<SeatRequest> handled =
          open.stream().filter(request -> request.state() == State.HANDLED).toList();
      assertThat(handled).isNotEmpty();
      open.removeAll(handled);
      handled.forEach(level::end);
    }
    time.advanceMillis(100);
    assertThat(level.view(LevelSeats.View::queues)).isEmpty();
    assertThat(begin(level, "a", 2).state()).isEqualTo(State.HANDLED);
  }

  @Test
  void rejectsRequestsOnlyWhenQueueIsFull() {
    LevelSeats level = level(2, Optional.of(new Queuing(1, 3, 1)));
    List<SeatRequest> requests = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      requests.add(begin(level, "a", 1));
    }
    assertThat(requests)
        .extracting(SeatRequest::state)
        .containsExactly(State.HANDLED, State.HANDLED, State.WAITING, State.WAITING, State.WAITING);
    assertThat(begin(level, "a", WorkEstimate.ofSeats(1), false)).isEmpty();
    assertThat(begin(level, "a", WorkEstimate.ofSeats(1), true)).isPresent();
    level.end(requests.getFirst());
    assertThat(requests.get(2).state()).isEqualTo(State.HANDLED);
  }

  @Test
  void withoutQueuesOnlyTheServerWaits() {
    LevelSeats level = level(1, Optional.empty());
    SeatRequest first = begin(level, "a", 1);
    assertThat(begin(level, "a", WorkEstimate.ofSeats(1), false)).isEmpty();
    SeatRequest own = begin(level, "server", WorkEstimate.ofSeats(1), true).orElseThrow();
    assertThat(own.state()).isEqualTo(State.WAITING);
    level.end(first);
    assertThat(own.state()).isEqualTo(State.HANDLED);
    level.end(own);
    assertThat(begin(level, "a", 1).state()).isEqualTo(State.HANDLED);
  }

  @Test
  void wideRequestIsNotStarved() {
    LevelSeats level = level(4, Optional.of(QUEUING));
    SeatRequest first = begin(level, "a", 2);
    SeatRequest wide = begin(level, "b", 4);
    SeatRequest narrow = begin(level, "c", 1);
    assertThat(List.of(wide.state(), narrow.state())).containsExactly(State.WAITING, State.HANDLED);
    time.advanceMillis(1);
    SeatRequest later = begin(level, "d", 1);
    level.end(first);
    level.end(narrow);
    if (later.state() == State.HANDLED) {
      level.end(later);
    }
    assertThat(wide.state()).isEqualTo(State.HANDLED);
  }

  @Test
  void aRequestWiderThanTheLevelIsHandledAlone() {
    LevelSeats level = level(4, Optional.of(QUEUING));
    SeatRequest first = begin(level, "a", 1);
    SeatRequest wide = begin(level, "b", 10);
    assertThat(wide.state()).isEqualTo(State.WAITING);
    level.end(first);
    assertThat(wide.state()).isEqualTo(State.HANDLED);
    SeatRequest next = begin(level, "a", 1);
    assertThat(next.state()).isEqualTo(State.WAITING);
    level.end(wide);
    assertThat(next.state()).isEqualTo(State.HANDLED);
  }

  @Test
  void theEventsOfAWriteKeepItsSeatsForAWhile() {
    LevelSeats level = level(4, Optional.of(QUEUING));
    WorkEstimate write = new WorkEstimate(1, 3, 20_000_000);
    SeatRequest first = begin(level, "a", write, false).orElseThrow();
    level.end(first);
    SeatRequest next = begin(level, "a", 2);
    time.advanceMillis(19);
    assertThat(next.state()).isEqualTo(State.WAITING);
    time.advanceMillis(1);
    assertThat(next.state()).isEqualTo(State.HANDLED);
  }

  @Test
  void timedOutRequestLeavesQueue() {
    LevelSeats level = level(1, Optional.of(QUEUING));
    SeatRequest first = begin(level, "a", 1);
    SeatRequest second = begin(level, "a", 1);
    SeatRequest third = begin(level, "a", 1);
    assertThat(level.giveUp(second)).isTrue();
    assertThat(level.giveUp(first)).isFalse();
    level.end(first);
    assertThat(List.of(second.state(), third.state()))
        .containsExactly(State.REFUSED, State.HANDLED);
    level.end(third);
    assertThat(level.isIdle()).isTrue();
  }

  @Test
  void metricsReportUtilizationOverTime() {
    LevelSeats level = level(2, Optional.of(new Queuing(1, 4, 1)));
    SeatRequest first = begin(level, "a", 1);
    time.advanceMillis(1);
    begin(level, "a", 2);
    time.advanceMillis(2);
    level.end(first);
    assertThat(new String(metrics.scrape(), StandardCharsets.UTF_8))
        .contains(
            "_seat_utilization_sum{phase=\"executing\",priority_level=\"l\"} 1500000\n",
            "_request_utilization_sum{phase=\"waiting\",priority_level=\"l\"} 500000\n",
            "_demand_seats_bucket{priority_level=\"l\",le=\"1.4\"} 1000000\n",
            "_demand_seats_bucket{priority_level=\"l\",le=\"1.7\"} 3000000\n");
  }

  @Test
  @Timeout(60)
  void aRequestStopsWaitingWhenItsClientHasLeft() {
    LevelSeats level = level(1, Optional.of(QUEUING));
    begin(level, "a", 1);
    AtomicInteger checks = new AtomicInteger();
    assertThat(begin(level, "a", 1).await(Long.MAX_VALUE, () -> checks.incrementAndGet() == 2))
        .isFalse();
    assertThat(checks).hasValue(2);
  }

  @Test
  void requestsSurviveAChangeOfTheQueues() {
    LevelSeats level = level(1, Optional.of(QUEUING));
    List<SeatRequest> requests = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      requests.add(begin(level, "flow " + i, 1));
    }
    PriorityLevelSpec fewer =
        new PriorityLevelSpec(
            "l", "", false, 1, 0, Optional.empty(), Optional.of(new Queuing(2, 9, 1)));
    level.configure(fewer, 3);
    while (!level.isIdle()) {
      List<SeatRequest> handled =
          requests.stream().filter(request -> request.state() == State.HANDLED).toList();
      assertThat(handled).hasSizeBetween(1, 3);
      requests.removeAll(handled);
      handled.forEach(level::end);
    }
    assertThat(requests).isEmpty();
    assertThat(level.<Integer>view(view -> view.queues().size())).isEqualTo(2);
  }

  @Test
  void aFullQueueAcceptsRequestsWhileSeatsAreFree() {
    LevelSeats level = level(2, Optional.of(new Queuing(1, 1, 1)));
    begin(level, "a", 1);
    begin(level, "a", 2);
    assertThat(begin(level, "a", 1).state()).isEqualTo(State.WAITING);
  }

  @Test
  void waitingRequestsStartWhenTheirLevelLosesItsQueues() {
    LevelSeats level = level(1, Optional.of(QUEUING));
    SeatRequest first = begin(level, "a", 1);
    SeatRequest second = begin(level, "b", 1);
    level.configure(PriorityLevelSpec.DEFAULT_CATCH_ALL, 1);
    level.end(first);
    assertThat(second.state()).isEqualTo(State.HANDLED);
    level.end(second);
    assertThat(level.<Integer>view(view -> view.queues().size())).isZero();
  }
}
