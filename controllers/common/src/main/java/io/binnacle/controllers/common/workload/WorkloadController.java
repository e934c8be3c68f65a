package io.binnacle.controllers.common.workload;

import io.binnacle.controllers.common.BatchPeriod;
import io.binnacle.controllers.common.ControllerStartup;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.ReconcileLimiter;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedClient;
import java.time.Clock;
import java.time.Duration;

/// A controller of workloads, which keeps their status fresh while it has a backlog. Thread-safe.
///
/// Starting or scaling a workload takes many writes, so only a few workloads at a time get a turn
/// from the [ReconcileLimiter] to do that. Most workers are therefore free to report on the
/// workloads that have started. So that they do not write a status for each pod, changes are
/// batched under load.
public abstract class WorkloadController extends QueueingController {
  /// Most workers only wait for the store.
  private static final int WORKERS = 20;

  /// As many as kube-controller-manager has workers for a kind.
  private static final int TURNS = 5;

  protected final Clock clock;
  private final ControllerStartup startup = new ControllerStartup();
  private final ReconcileLimiter limiter = new ReconcileLimiter(TURNS, queue);
  private final BatchPeriod batches;

  protected WorkloadController(Clock clock) {
    this.clock = clock;
    this.batches = new BatchPeriod(Duration.ZERO, clock, queue);
  }

  @Override
  public final int workers() {
    return WORKERS;
  }

  /// Returns a trigger whose changes are batched under load.
  protected final Trigger batched(Trigger trigger) {
    return batches.delayUpdates(trigger);
  }

  /// As [#batched], for a trigger that finds the owners of objects. It is skipped at startup, when
  /// all owners are queued anyway.
  protected final Trigger ofOwned(Trigger trigger) {
    return startup.skip(batched(trigger));
  }

  /// Limits the backoff if this reconciliation throws, and so cannot return when it is due again.
  /// Ignores a time that has passed, which would disable the backoff.
  protected final void retryWithin(ObjectKey key, Duration delay) {
    if (delay.isPositive()) {
      queue.addAfter(key, delay);
    }
  }

  @Override
  public final Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    startup.end();
    return limiter.reconcile(key, turn -> reconcile(key, turn, client));
  }

  /// @param turn must be taken before starting or scaling the workload
  protected abstract Result reconcile(ObjectKey key, ReconcileLimiter.Turn turn, TypedClient client)
      throws SpiException, InterruptedException;
}
