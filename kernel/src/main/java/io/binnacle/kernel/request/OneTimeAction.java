package io.binnacle.kernel.request;

import java.util.concurrent.atomic.AtomicBoolean;

/// Runs an action when a response has ended, of which several threads may tell. Thread-safe.
final class OneTimeAction {
  private final Runnable action;
  private final AtomicBoolean ended = new AtomicBoolean();

  OneTimeAction(Runnable action) {
    this.action = action;
  }

  void run() {
    if (ended.compareAndSet(false, true)) {
      action.run();
    }
  }
}
