package io.binnacle.controllers.common.workload;

import io.binnacle.controllers.common.BatchPeriod;
import io.binnacle.controllers.common.InitialSync;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the status of workloads fresh while their controller has a backlog. Thread-safe.
///
/// Starting or scaling a workload takes many writes, so only a few workloads at a time get a [Turn]
/// to do that. The others wait here, in order, instead of in the work queue. That queue therefore
/// stays short, and most workers are free to report on the workloads that have started. So that
/// they do not write a status for each pod, changes are batched under load.
public final class WorkloadPacer {
  /// The number of workers that the controller needs. Most of them only wait for the store.
  public static final int WORKERS = 20;

  /// As many as kube-controller-manager has workers for a kind.
  static final int TURNS = 5;

  private final InitialSync initialSync = new InitialSync();
  private final BatchPeriod batches;
  private volatile Optional<ReconcileQueue> queue = Optional.empty();

  /// The keys that have failed ever since their turn. Their retries need no further one: waiting
  /// for it counts as a success in the work queue, and would reset their backoff each time.
  private final Set<ObjectKey> failing = ConcurrentHashMap.newKeySet();

  /// The keys that wait for a turn; empty while one is free. Guarded by this, as are the following.
  private final SequencedSet<ObjectKey> waiting = new LinkedHashSet<>();

  /// The keys that have been given a turn, and are in the work queue to use it.
  private final Set<ObjectKey> granted = new HashSet<>();

  private int freeTurns = TURNS;

  public WorkloadPacer(Clock clock) {
    this.batches = new BatchPeriod(Duration.ZERO, clock);
  }

  public void setQueue(ReconcileQueue queue) {
    this.queue = Optional.of(queue);
    batches.setQueue(queue);
  }

  /// Returns a trigger whose changes are batched under load.
  public ChangeTrigger batched(ChangeTrigger trigger) {
    return batches.delayUpdates(trigger);
  }

  /// As [#batched], for a trigger that finds the owners of objects. It is skipped at startup, when
  /// all owners are queued anyway.
  public ChangeTrigger ofOwned(ChangeTrigger trigger) {
    return initialSync.skip(batched(trigger));
  }

  /// The reconciliation of one workload.
  @FunctionalInterface
  public interface Reconciliation {
    Result run(Turn turn) throws SpiException, InterruptedException;
  }

  /// Runs a reconciliation. The controller must call this for every key, also if its object is
  /// gone: the key may have been given a turn.
  public Result reconcile(ObjectKey key, Reconciliation reconciliation)
      throws SpiException, InterruptedException {
    try (Turn turn = begin(key)) {
      try {
        Result result = reconciliation.run(turn);
        failing.remove(key);
        return result;
      } catch (SpiException | RuntimeException e) {
        if (turn.isHeld) {
          failing.add(key);
        }
        throw e;
      }
    }
  }

  synchronized Turn begin(ObjectKey key) {
    initialSync.end();
    return new Turn(key, granted.remove(key));
  }

  /// Takes a turn for a key, or lets the key wait for one.
  private synchronized boolean acquire(ObjectKey key) {
    if (granted.remove(key)) {
      return true;
    }
    if (freeTurns == 0) {
      waiting.add(key);
      return false;
    }
    freeTurns--;
    return true;
  }

  /// Returns the key that gets the turn next.
  private synchronized Optional<ObjectKey> release() {
    if (waiting.isEmpty()) {
      freeTurns++;
      return Optional.empty();
    }
    ObjectKey next = waiting.removeFirst();
    granted.add(next);
    return Optional.of(next);
  }

  /// The permission of one reconciliation to start or scale its workload. Not thread-safe.
  public final class Turn implements AutoCloseable {
    private final ObjectKey key;
    private boolean isHeld;

    private Turn(ObjectKey key, boolean isHeld) {
      this.key = key;
      this.isHeld = isHeld;
    }

    /// Asks for the permission, without blocking.
    ///
    /// @return false if the workload must wait. It is reconciled again when its turn has come
    public boolean tryTake() {
      if (failing.contains(key)) {
        return true;
      }
      isHeld = isHeld || acquire(key);
      return isHeld;
    }

    @Override
    public void close() {
      if (isHeld) {
        isHeld = false;
        release().ifPresent(next -> queue.orElseThrow().add(next));
      }
    }
  }
}
