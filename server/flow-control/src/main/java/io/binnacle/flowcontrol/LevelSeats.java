package io.binnacle.flowcontrol;

import io.binnacle.flowcontrol.FlowMeter.Refusal;
import io.binnacle.flowcontrol.PriorityLevelSpec.Queuing;
import io.binnacle.flowcontrol.SeatRequest.State;
import io.binnacle.spi.authorization.AccessRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// The seats of a priority level, and the requests that wait for them or have them.
///
/// - Requests start in the order of [FairShares]. If the next one does not fit, none starts: a wide
///   request would wait forever behind narrow ones.
/// - A request that is wider than the level starts when no other is being handled.
/// - A request is rejected if it finds neither seats nor room in a queue, unless it is patient.
///
/// Each change has three steps under the lock: [#catchUp] with the clock, apply the change, and
/// [#settle]. Thread-safe. Never waits for seats itself: a [SeatRequest] does, on its own thread.
final class LevelSeats {
  private static final double NANOS_PER_SECOND = 1e9;

  /// Where patient requests wait at a level without queues.
  private static final Queuing ONE_QUEUE = new Queuing(1, 0, 1);

  private final LongSupplier nanoTime;
  private final DelayedExecutor timers;
  private final PriorityLevelMeter meter;
  private final SeatDemand demand;
  private final FairShares shares = new FairShares();
  private final LingeringSeats lingering = new LingeringSeats();

  /// The requests that are handled without a queue.
  private final Set<SeatRequest> unqueued = new LinkedHashSet<>();

  private PriorityLevelSpec spec;
  private int limit;

  /// The time up to which the level has caught up.
  private long now;

  private int waiting;
  private int waitingSeats;
  private int handled;
  private int seatsInUse;
  private long started;
  private long refused;
  private long gaveUp;

  /// Creates a level that has no seats yet.
  LevelSeats(
      PriorityLevelSpec spec,
      LongSupplier nanoTime,
      DelayedExecutor timers,
      PriorityLevelMeter meter) {
    this.spec = spec;
    this.nanoTime = nanoTime;
    this.timers = timers;
    this.meter = meter;
    this.now = nanoTime.getAsLong();
    this.demand = new SeatDemand(now);
  }

  /// Changes the limits. Requests that wait already stay in their queues.
  synchronized void configure(PriorityLevelSpec newSpec, int seats) {
    catchUp();
    spec = newSpec;
    limit = seats;
    settle();
  }

  /// Begins a request, which then has its seats or waits for them.
  ///
  /// @param patient whether the request waits however many do already
  /// @return empty when the request is rejected
  synchronized Optional<SeatRequest> begin(
      Flow flow, AccessRequest access, WorkEstimate work, boolean patient) {
    catchUp();
    boolean hasQueues = spec.queuing().isPresent();
    Queuing queuing = spec.queuing().orElse(ONE_QUEUE);
    boolean skipsQueues = spec.exempt() || (!hasQueues && !patient && fits(work));
    QueueAccount queue = skipsQueues ? null : shares.accountFor(flow, queuing);
    SeatRequest request = new SeatRequest(flow, access, work, queue, now, shares.entitlement());
    if (queue == null) {
      start(request);
    } else if (patient || (hasQueues && hasRoom(queue, queuing))) {
      enqueue(request, queue);
    } else {
      refuse(request, hasQueues ? Refusal.QUEUE_FULL : Refusal.CONCURRENCY_LIMIT);
      return Optional.empty();
    }
    settle();
    return Optional.of(request);
  }

  /// Removes a request from its queue, unless it has got its seats meanwhile.
  ///
  /// @return whether it was removed
  synchronized boolean giveUp(SeatRequest request) {
    catchUp();
    if (request.state() != State.WAITING) {
      return false;
    }
    gaveUp++;
    dequeue(request);
    shares.closeIfUnused(Objects.requireNonNull(request.queue));
    refuse(request, Refusal.TIME_OUT);
    settle();
    return true;
  }

  /// Ends a request that had its seats.
  synchronized void end(SeatRequest request) {
    catchUp();
    handled--;
    request.flow.meter().ended(now - request.waitEnd, request.isWatch());
    if (request.queue == null) {
      unqueued.remove(request);
    } else {
      request.queue.book(request, now);
    }
    lingering.add(request, now);
    lingering.releaseDue(now, this::free);
    settle();
  }

  private synchronized void catchUp() {
    long time = nanoTime.getAsLong();
    int seatsBefore = seatsInUse;
    lingering.releaseDue(time, this::free);
    measureUntil(time);
    if (seatsInUse < seatsBefore) {
      settle();
    }
  }

  /// Accounts for a time in which nothing has changed.
  private void measureUntil(long time) {
    long nanos = time - now;
    if (nanos <= 0) {
      return;
    }
    now = time;
    int wanted = seatsInUse + waitingSeats;
    shares.distribute(Math.min(wanted, limit) * (nanos / NANOS_PER_SECOND));
    double seats = Math.max(1, limit);
    double room = (double) Math.max(1, spec.waitingLimit());
    meter.record(nanos, waiting / room, handled / seats, seatsInUse / seats, wanted / seats);
  }

  /// Starts the requests that can start, and arranges a wake-up for the others.
  private void settle() {
    while (waiting > 0 && seatsInUse < limit) {
      SeatRequest next = shares.next(now);
      if (!fits(next.work)) {
        next.flow.meter().notAccommodated();
        break;
      }
      dequeue(next);
      next.work = next.work.within(limit);
      start(next);
    }
    if (waiting > 0) {
      lingering.wakeAtNext(now, timers, this::catchUp);
    }
    demand.set(seatsInUse + waitingSeats, now);
  }

  private boolean fits(WorkEstimate work) {
    int seats = work.maxSeats();
    return seats > limit ? handled == 0 : seatsInUse + seats <= limit;
  }

  /// While seats are free, a queue is long only because a wide request holds it up.
  private boolean hasRoom(QueueAccount queue, Queuing queuing) {
    return queue.waiting().size() < queuing.length() || seatsInUse < limit;
  }

  private void enqueue(SeatRequest request, QueueAccount queue) {
    shares.open(queue);
    queue.add(request);
    waiting++;
    waitingSeats += request.work.maxSeats();
    request.flow.meter().queued(request.work.maxSeats(), queue.waiting().size());
  }

  private void dequeue(SeatRequest request) {
    Objects.requireNonNull(request.queue).remove(request);
    waiting--;
    waitingSeats -= request.work.maxSeats();
    request.flow.meter().dequeued(request.work.maxSeats());
  }

  private void start(SeatRequest request) {
    if (request.queue == null) {
      unqueued.add(request);
    } else {
      shares.recordTurn(request.queue.start(request, now));
    }
    started++;
    handled++;
    seatsInUse += request.work.maxSeats();
    request.flow.meter().started(request.work.maxSeats());
    request.decide(State.HANDLED, now);
  }

  private void refuse(SeatRequest request, Refusal reason) {
    refused++;
    request.flow.meter().refused(reason);
    request.decide(State.REFUSED, now);
  }

  private void free(SeatRequest request, long time) {
    measureUntil(time);
    seatsInUse -= request.work.maxSeats();
    demand.set(seatsInUse + waitingSeats, now);
    request.flow.meter().freed(request.work.maxSeats());
    if (request.queue != null) {
      request.queue.free(request);
      shares.closeIfUnused(request.queue);
    }
  }

  /// Whether no request waits or is handled.
  synchronized boolean isIdle() {
    return waiting + handled == 0;
  }

  /// Returns the demand since the last call.
  synchronized SeatDemand.Statistics resetDemand() {
    catchUp();
    return demand.reset(now);
  }

  synchronized FlowControlMetrics.Turns turns() {
    catchUp();
    return shares.turns(now);
  }

  /// The requests and queues of the level at one moment.
  ///
  /// @param now the time by which the requests' times are measured
  /// @param started how many requests have got seats
  /// @param refused how many were rejected, with those that have given up
  /// @param gaveUp how many have given up waiting
  record View(
      List<QueueAccount> queues,
      Set<SeatRequest> unqueued,
      long now,
      int waiting,
      int handled,
      long started,
      long refused,
      long gaveUp) {}

  /// Calls a function with the current state, which is valid only during the call.
  synchronized <T> T view(Function<View, T> reader) {
    catchUp();
    List<QueueAccount> queues = shares.list(spec.queuing().map(Queuing::queues).orElse(0));
    return reader.apply(
        new View(queues, unqueued, now, waiting, handled, started, refused, gaveUp));
  }
}
