package io.binnacle.cluster.maintenance;

import io.binnacle.threads.TimerCoalescing;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Counts the leader changes that this member has seen, as etcd's `leader_changes_seen_total` does.
/// A leader that returns after a time without a leader is counted again. Confined to the thread
/// that runs it, except for [#count].
public final class LeaderChangeCounter {
  /// Changes within this time count as one, which still tells a stable cluster from another.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final Supplier<Optional<String>> leader;
  private Optional<String> lastLeader = Optional.empty();
  private final AtomicLong count = new AtomicLong();

  /// @param leader the current leader, as far as this member knows
  public LeaderChangeCounter(Supplier<Optional<String>> leader) {
    this.leader = leader;
  }

  /// Runs until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      poll();
      TimerCoalescing.sleep(POLL_INTERVAL);
    }
  }

  void poll() {
    Optional<String> now = leader.get();
    if (now.isPresent() && !now.equals(lastLeader)) {
      count.incrementAndGet();
    }
    lastLeader = now;
  }

  /// The number of leader changes.
  public long count() {
    return count.get();
  }
}
