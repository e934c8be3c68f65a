package io.binnacle.kernel.metrics;

import java.util.concurrent.atomic.AtomicLong;

/// Counts requests by outcome. Thread-safe.
public final class OutcomeCounts {
  private final AtomicLong successes = new AtomicLong();
  private final AtomicLong clientErrors = new AtomicLong();
  private final AtomicLong serverErrors = new AtomicLong();

  /// @param code the status code of the responses
  public void add(int code, long requests) {
    AtomicLong outcome = code < 400 ? successes : code < 500 ? clientErrors : serverErrors;
    outcome.addAndGet(requests);
  }

  public long successes() {
    return successes.get();
  }

  public long clientErrors() {
    return clientErrors.get();
  }

  public long serverErrors() {
    return serverErrors.get();
  }
}
