package io.binnacle.flowcontrol;

import io.binnacle.flowcontrol.FlowControlMetrics.Bounds;
import io.binnacle.flowcontrol.FlowControlMetrics.Turns;
import io.binnacle.flowcontrol.PriorityLevelSpec.Queuing;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The queues of a priority level, which share its seats as in fair queuing of packets.
///
/// All busy queues progress at the same rate: the seats in use divided by the number of busy
/// queues. The request whose work would be done first at that rate is next. How long a request
/// takes is known only afterwards: its queue is charged at the start with what its latest requests
/// took, and with the difference at the end. Upstream always charges three milliseconds at the
/// start, so that a flow of long requests can take all seats for several rounds.
///
/// Guarded by the lock of the level.
final class FairQueues {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final Queuing ONE_QUEUE = new Queuing(1, 0, 1);

  /// Null for a queue that no request has used yet, as most are in a small cluster.
  private final List<@Nullable FairQueue> queues = new ArrayList<>();

  private Optional<Queuing> queuing = Optional.empty();

  /// The work to which each busy queue has been entitled since the beginning, in seat-seconds.
  private double progress;

  /// The progress when a request last started, and at which it was its turn.
  private double latestProgress;

  private double latestTurn;

  private int busy;
  private int lastServed;
  private int added;

  /// Sets the number of queues. Queues beyond it stay until they are idle.
  void configure(Optional<Queuing> wanted) {
    queuing = wanted;
    grow(wanted.map(Queuing::queues).orElse(0));
    for (int index = queues.size() - 1; index >= 0; index--) {
      removeIfExcess(index);
    }
  }

  private void grow(int size) {
    while (queues.size() < size) {
      queues.add(null);
    }
  }

  private void removeIfExcess(int index) {
    if (queues.size() <= queuing.map(Queuing::queues).orElse(0)) {
      return;
    }
    FairQueue queue = queues.get(index);
    if (queue != null && (!queue.isIdle() || queue.seatsInUse > 0)) {
      return;
    }
    queues.remove(index);
    for (int i = index; i < queues.size(); i++) {
      FairQueue later = queues.get(i);
      if (later != null) {
        later.index = i;
      }
    }
    if (lastServed >= index) {
      lastServed--;
    }
  }

  /// Returns all queues, with a temporary one for each that is unused.
  List<FairQueue> all() {
    return IntStream.range(0, queues.size()).mapToObj(this::existingOrNew).toList();
  }

  private FairQueue existingOrNew(int index) {
    FairQueue queue = queues.get(index);
    return queue == null ? new FairQueue(index) : queue;
  }

  private double waitingWork(int index) {
    FairQueue queue = queues.get(index);
    return queue == null ? 0 : queue.waitingWork();
  }

  double progress() {
    return progress;
  }

  Turns turns() {
    List<FairQueue> waiting =
        queues.stream()
            .filter(Objects::nonNull)
            .filter(queue -> !queue.waiting().isEmpty())
            .toList();
    return new Turns(
        progress,
        latestProgress,
        latestTurn,
        bounds(waiting, FairQueue::nextTurn),
        bounds(waiting, FairQueue::discountedNextTurn));
  }

  private Bounds bounds(List<FairQueue> waiting, ToDoubleFunction<FairQueue> turn) {
    if (waiting.isEmpty()) {
      return new Bounds(latestTurn, latestTurn);
    }
    DoubleSummaryStatistics turns = waiting.stream().mapToDouble(turn).summaryStatistics();
    return new Bounds(turns.getMin(), turns.getMax());
  }

  /// Lets the busy queues progress.
  ///
  /// @param seats the seats that they share
  void advance(long nanos, int seats) {
    if (busy > 0) {
      progress += (double) seats / busy * (nanos / NANOS_PER_SECOND);
    }
  }

  /// Returns the queue with the least waiting work among those of a flow.
  FairQueue choose(long flowHash) {
    // Requests that are never refused wait even at a level without queues.
    Queuing current = queuing.orElse(ONE_QUEUE);
    grow(current.queues());
    int[] hand = ShuffleSharding.deal(flowHash, current.queues(), current.handSize());
    // Begin with another queue each time, so that none is preferred when all are empty.
    int first = Math.floorMod(added++, hand.length);
    int best = hand[first];
    for (int i = 1; i < hand.length; i++) {
      int index = hand[(first + i) % hand.length];
      if (waitingWork(index) < waitingWork(best)) {
        best = index;
      }
    }
    FairQueue chosen = existingOrNew(best);
    queues.set(best, chosen);
    return chosen;
  }

  void add(SeatRequest request, FairQueue queue) {
    if (queue.isIdle()) {
      busy++;
    }
    queue.add(request, progress);
  }

  /// Removes a request that does not wait any more.
  void remove(SeatRequest request, FairQueue queue) {
    queue.remove(request);
    released(queue);
  }

  /// Moves a request from those that wait to those that are handled.
  void start(SeatRequest request, FairQueue queue, long now) {
    latestProgress = progress;
    latestTurn = queue.nextTurn();
    queue.remove(request);
    queue.start(request, now);
    lastServed = queue.index;
  }

  /// Ends a request after it was handled for so long.
  void end(SeatRequest request, FairQueue queue, long nanos) {
    queue.end(request, nanos);
    released(queue);
  }

  private void released(FairQueue queue) {
    if (queue.isIdle()) {
      busy--;
      removeIfExcess(queue.index);
    }
  }

  /// Returns the seats of a request that has ended.
  void free(FairQueue queue, int seats) {
    queue.seatsInUse -= seats;
    removeIfExcess(queue.index);
  }

  /// Returns the queue whose oldest request would be done first; empty when no request waits.
  /// Begins after the queue that was served last, so that equal queues take turns.
  Optional<FairQueue> next(long now) {
    Optional<FairQueue> next = Optional.empty();
    double earliest = Double.POSITIVE_INFINITY;
    for (int i = 1; i <= queues.size(); i++) {
      FairQueue queue = queues.get(Math.floorMod(lastServed + i, queues.size()));
      if (queue != null && !queue.waiting().isEmpty() && queue.nextEnd(now) < earliest) {
        earliest = queue.nextEnd(now);
        next = Optional.of(queue);
      }
    }
    return next;
  }
}
