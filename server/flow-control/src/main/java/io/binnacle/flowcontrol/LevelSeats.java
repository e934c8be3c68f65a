package io.binnacle.flowcontrol;

import io.binnacle.flowcontrol.FlowMeter.Refusal;
import io.binnacle.flowcontrol.SeatRequest.State;
import io.binnacle.spi.authorization.AccessRequest;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// The seats of a priority level, and the requests that wait for them or have them.
///
/// Thread-safe. Never waits for seats itself: a [SeatRequest] does, on its own thread.
final class LevelSeats {
  private final ReentrantLock lock = new ReentrantLock();
  private final LongSupplier nanoTime;
  private final DelayedExecutor delayedExecutor;
  private final PriorityLevelMeter meter;
  private final SeatDemand demand;
  private final FairQueues queues = new FairQueues();

  /// The requests that are handled without having been in a queue.
  private final Set<SeatRequest> unqueued = new LinkedHashSet<>();

  /// The ended requests whose consequences still take their seats.
  private final PriorityQueue<Lingering> lingering =
      new PriorityQueue<>(Comparator.comparingLong(Lingering::end));

  private PriorityLevelSpec spec;
  private int limit;

  /// The time up to which the state is advanced.
  private long now;

  private int waiting;
  private int waitingSeats;
  private int handled;
  private int seatsInUse;

  /// How many requests have got seats, were refused, and have given up waiting.
  private long started;

  private long refused;
  private long gaveUp;

  /// When the next wake-up for lingering seats is due; empty if there is none.
  private Optional<Long> wakeTime = Optional.empty();

  /// @param end when the seats are free
  private record Lingering(long end, SeatRequest request) {}

  /// Creates a level that has no seats yet.
  LevelSeats(
      PriorityLevelSpec spec,
      LongSupplier nanoTime,
      DelayedExecutor delayedExecutor,
      PriorityLevelMeter meter) {
    this.meter = meter;
    this.spec = spec;
    this.nanoTime = nanoTime;
    this.delayedExecutor = delayedExecutor;
    this.now = nanoTime.getAsLong();
    this.demand = new SeatDemand(now);
    queues.configure(spec.queuing());
  }

  /// Changes the limits. Requests that wait already stay in their queues.
  void configure(PriorityLevelSpec newSpec, int seats) {
    lock.lock();
    try {
      advance();
      spec = newSpec;
      limit = seats;
      queues.configure(newSpec.queuing());
      startAllPossible();
    } finally {
      lock.unlock();
    }
  }

  /// Begins a request, which then has its seats or waits for them.
  ///
  /// @param patient whether the request waits however many do already
  /// @return empty when the request is refused
  Optional<SeatRequest> begin(Flow flow, AccessRequest access, WorkEstimate work, boolean patient) {
    lock.lock();
    try {
      advance();
      boolean waits = !spec.exempt() && (patient || spec.queuing().isPresent());
      return waits ? enqueue(flow, access, work, patient) : beginWithoutQueue(flow, access, work);
    } finally {
      lock.unlock();
    }
  }

  private Optional<SeatRequest> beginWithoutQueue(
      Flow flow, AccessRequest access, WorkEstimate work) {
    if (!hasRoomFor(work)) {
      refused++;
      flow.meter().refused(Refusal.CONCURRENCY_LIMIT);
      return Optional.empty();
    }
    SeatRequest request = new SeatRequest(flow, access, work, null, now, queues.progress());
    unqueued.add(request);
    start(request);
    return Optional.of(request);
  }

  private Optional<SeatRequest> enqueue(
      Flow flow, AccessRequest access, WorkEstimate work, boolean patient) {
    FairQueue queue = queues.choose(flow.hash());
    int longest = spec.queuing().map(PriorityLevelSpec.Queuing::length).orElse(0);
    if (!patient && seatsInUse >= limit && queue.waiting().size() >= longest) {
      refused++;
      flow.meter().refused(Refusal.QUEUE_FULL);
      return Optional.empty();
    }
    SeatRequest request = new SeatRequest(flow, access, work, queue, now, queues.progress());
    queues.add(request, queue);
    waiting++;
    waitingSeats += work.maxSeats();
    flow.meter().queued(work.maxSeats(), queue.waiting().size());
    noteDemand();
    if (waiting == 1 && seatsInUse < limit) {
      // The usual case: there is nothing to choose from.
      var _ = tryStart(request, queue);
      scheduleWake();
    } else {
      startAllPossible();
    }
    return Optional.of(request);
  }

  /// Removes a request from its queue, unless it has got its seats meanwhile.
  ///
  /// @return whether it was removed
  boolean giveUp(SeatRequest request) {
    lock.lock();
    try {
      advance();
      if (request.state() != State.WAITING || request.queue == null) {
        return false;
      }
      queues.remove(request, request.queue);
      stopWaiting(request);
      noteDemand();
      refused++;
      gaveUp++;
      request.flow.meter().refused(Refusal.TIME_OUT);
      request.waitEnd = now;
      request.decide(State.REFUSED);
      startAllPossible();
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void stopWaiting(SeatRequest request) {
    waiting--;
    waitingSeats -= request.work.maxSeats();
    request.flow.meter().dequeued(request.work.maxSeats());
  }

  private void noteDemand() {
    demand.set(seatsInUse + waitingSeats, now);
  }

  private void startAllPossible() {
    boolean started = true;
    while (started && waiting > 0 && seatsInUse < limit) {
      FairQueue next = queues.next(now).orElseThrow();
      started = tryStart(next.waiting().getFirst(), next);
    }
    scheduleWake();
  }

  /// Gives a request its seats if there are enough. If not, no other request gets any: a wide
  /// request would wait for ever behind narrow ones.
  private boolean tryStart(SeatRequest request, FairQueue queue) {
    if (!hasRoomFor(request.work)) {
      request.flow.meter().notAccommodated();
      return false;
    }
    queues.start(request, queue, now);
    stopWaiting(request);
    request.work = request.work.within(limit);
    queue.seatsInUse += request.work.maxSeats();
    start(request);
    return true;
  }

  /// Whether a request gets seats now. One that needs more than all seats gets them when it is
  /// alone.
  private boolean hasRoomFor(WorkEstimate work) {
    int seats = work.maxSeats();
    return spec.exempt() || (seats > limit ? handled == 0 : seatsInUse + seats <= limit);
  }

  private void start(SeatRequest request) {
    request.waitEnd = now;
    started++;
    handled++;
    seatsInUse += request.work.maxSeats();
    request.flow.meter().started(request.work.maxSeats());
    noteDemand();
    request.decide(State.HANDLED);
  }

  /// Ends a request that had its seats.
  void end(SeatRequest request) {
    lock.lock();
    try {
      advance();
      long duration = now - request.waitEnd;
      handled--;
      request.flow.meter().ended(duration, request.isWatch());
      if (request.queue == null) {
        unqueued.remove(request);
      } else {
        queues.end(request, request.queue, duration);
      }
      if (request.work.finalNanos() > 0) {
        lingering.add(new Lingering(now + request.work.finalNanos(), request));
      } else {
        free(request);
      }
      startAllPossible();
    } finally {
      lock.unlock();
    }
  }

  private void free(SeatRequest request) {
    int seats = request.work.maxSeats();
    seatsInUse -= seats;
    request.flow.meter().freed(seats);
    if (request.queue != null) {
      queues.free(request.queue, seats);
    }
    noteDemand();
  }

  /// Brings the state up to the current time. To be called first under the lock.
  private void advance() {
    long target = nanoTime.getAsLong();
    while (!lingering.isEmpty() && lingering.peek().end() - target <= 0) {
      Lingering due = lingering.remove();
      advanceTo(due.end());
      free(due.request());
      startAllPossible();
    }
    advanceTo(target);
  }

  private void advanceTo(long time) {
    double seats = Math.max(1, limit);
    meter.record(
        time - now,
        (double) waiting / Math.max(1, spec.waitingLimit()),
        handled / seats,
        seatsInUse / seats,
        (seatsInUse + waitingSeats) / seats);
    queues.advance(time - now, Math.min(seatsInUse + waitingSeats, limit));
    now = time;
  }

  /// Makes sure that requests which wait for lingering seats get them in time.
  private void scheduleWake() {
    if (waiting == 0 || lingering.isEmpty()) {
      return;
    }
    long due = lingering.peek().end();
    if (wakeTime.isEmpty() || due - wakeTime.get() < 0) {
      wakeTime = Optional.of(due);
      delayedExecutor.runAfter(due - now, this::wake);
    }
  }

  private void wake() {
    lock.lock();
    try {
      wakeTime = Optional.empty();
      advance();
      startAllPossible();
    } finally {
      lock.unlock();
    }
  }

  /// Whether no request waits or is handled.
  boolean isIdle() {
    return view(view -> view.waiting() + view.handled() == 0);
  }

  /// Returns the demand since the last call.
  SeatDemand.Statistics resetDemand() {
    lock.lock();
    try {
      advance();
      return demand.reset(now);
    } finally {
      lock.unlock();
    }
  }

  /// The requests and queues of the level at one moment.
  ///
  /// @param now the time by which the requests' times are measured
  /// @param started how many requests have got seats
  /// @param refused how many were refused, with those that have given up
  /// @param gaveUp how many have given up waiting
  record View(
      long now,
      int waiting,
      int handled,
      long started,
      long refused,
      long gaveUp,
      FairQueues queues,
      Set<SeatRequest> unqueued) {}

  /// Calls a function with the current state, which is valid only during the call.
  <T> T view(Function<View, T> reader) {
    lock.lock();
    try {
      advance();
      return reader.apply(
          new View(now, waiting, handled, started, refused, gaveUp, queues, unqueued));
    } finally {
      lock.unlock();
    }
  }
}
