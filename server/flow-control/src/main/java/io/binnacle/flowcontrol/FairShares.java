package io.binnacle.flowcontrol;

import io.binnacle.flowcontrol.FlowControlMetrics.Bounds;
import io.binnacle.flowcontrol.FlowControlMetrics.Turns;
import io.binnacle.flowcontrol.PriorityLevelSpec.Queuing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides which waiting request of a priority level is next.
///
/// - A request joins the least loaded queue in its flow's [hand][ShuffleSharding].
/// - The queues in use are entitled to equal parts of the level's work. What a queue has not spent
///   when a request arrives has lapsed for that request, so a quiet flow cannot save up for a
///   burst.
/// - The queue that needs the least entitlement for its oldest request is next.
///
/// A queue is only a number, which has a [QueueAccount] while it is in use. So idle queues cost
/// nothing, and a change of their number affects only new requests. Guarded by the lock of the
/// level.
final class FairShares {
  private static final Comparator<QueueAccount> BY_LOAD =
      Comparator.comparingDouble(QueueAccount::waitingWork)
          .thenComparingInt(QueueAccount::seatsInUse);

  /// By index, the oldest first.
  private final Map<Integer, QueueAccount> accounts = new LinkedHashMap<>();

  /// The seat-seconds to which a queue would be entitled if it had always been in use.
  private double entitlement;

  // For metrics: the entitlement when a request last started, and that request's turn.
  private double latestEntitlement;
  private double latestTurn;

  double entitlement() {
    return entitlement;
  }

  void distribute(double seatSeconds) {
    if (!accounts.isEmpty()) {
      entitlement += seatSeconds / accounts.size();
    }
  }

  /// Returns the account for a request of a flow. A new one counts only after [#open].
  QueueAccount accountFor(Flow flow, Queuing queuing) {
    List<QueueAccount> inUse = new ArrayList<>();
    for (int index : ShuffleSharding.deal(flow.hash(), queuing.queues(), queuing.handSize())) {
      QueueAccount open = accounts.get(index);
      if (open == null) {
        return new QueueAccount(index);
      }
      inUse.add(open);
    }
    return Collections.min(inUse, BY_LOAD);
  }

  void open(QueueAccount account) {
    accounts.putIfAbsent(account.index, account);
  }

  void closeIfUnused(QueueAccount account) {
    if (account.waiting().isEmpty() && account.seatsInUse() == 0) {
      accounts.remove(account.index);
    }
  }

  /// Returns the request that is next. At least one must be waiting.
  SeatRequest next(long now) {
    record Bid(SeatRequest request, double need) {}
    return withWaitingRequests()
        .map(account -> new Bid(account.waiting().getFirst(), account.need(now)))
        .min(Comparator.comparingDouble(Bid::need))
        .orElseThrow()
        .request();
  }

  void recordTurn(double turn) {
    latestEntitlement = entitlement;
    latestTurn = turn;
  }

  /// Returns the configured queues, and those of earlier configurations that are still in use.
  List<QueueAccount> list(int configured) {
    return Stream.concat(IntStream.range(0, configured).boxed(), accounts.keySet().stream())
        .distinct()
        .sorted()
        .map(index -> accounts.getOrDefault(index, new QueueAccount(index)))
        .toList();
  }

  Turns turns(long now) {
    return new Turns(
        entitlement,
        latestEntitlement,
        latestTurn,
        bounds(account -> account.turn(now)),
        bounds(account -> account.turn(now) - account.unbooked(now)));
  }

  private Bounds bounds(ToDoubleFunction<QueueAccount> measure) {
    DoubleSummaryStatistics all = withWaitingRequests().mapToDouble(measure).summaryStatistics();
    return all.getCount() == 0
        ? new Bounds(latestTurn, latestTurn)
        : new Bounds(all.getMin(), all.getMax());
  }

  private Stream<QueueAccount> withWaitingRequests() {
    return accounts.values().stream().filter(account -> !account.waiting().isEmpty());
  }
}
