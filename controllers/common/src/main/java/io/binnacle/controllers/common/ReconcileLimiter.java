package io.binnacle.controllers.common;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Limits how many workers of a controller do a slow kind of work at a time. Thread-safe.
///
/// The keys that get no [Turn] wait here, in order, instead of in the work queue. That queue
/// therefore stays short, and the other workers are free for the controller's other work.
public final class ReconcileLimiter {
  private final ReconcileQueue queue;

  /// The keys that have failed ever since their turn. Their retries need no further one: waiting
  /// for it counts as a success in the work queue, and would reset their backoff each time.
  private final Set<ObjectKey> failing = ConcurrentHashMap.newKeySet();

  /// The keys that wait for a turn; empty while one is free. Guarded by this, as are the following.
  private final SequencedSet<ObjectKey> waiting = new LinkedHashSet<>();

  /// The keys that have been given a turn, and are in the work queue to use it.
  private final Set<ObjectKey> granted = new HashSet<>();

  private int freeTurns;

  /// @param turns fewer than the controller has workers
  public ReconcileLimiter(int turns, ReconcileQueue queue) {
    this.queue = queue;
    this.freeTurns = turns;
  }

  /// The reconciliation of one key.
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

  /// The permission of one reconciliation to do the limited work. Not thread-safe.
  public final class Turn implements AutoCloseable {
    private final ObjectKey key;
    private boolean isHeld;

    private Turn(ObjectKey key, boolean isHeld) {
      this.key = key;
      this.isHeld = isHeld;
    }

    /// Asks for the permission, without blocking.
    ///
    /// @return false if the key must wait. It is reconciled again when its turn has come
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
        release().ifPresent(queue::add);
      }
    }
  }
}
