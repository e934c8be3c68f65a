package io.binnacle.kernel.trace;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The steps of one request, and the time that it spent outside of the server. What handles a
/// request on its thread reports steps by [#completed], wherever it is. Thread-safe.
public final class RequestTrace {
  private static final ScopedValue<RequestTrace> CURRENT = ScopedValue.newInstance();

  /// A request that updates very many objects does not keep a step for each.
  private static final int MAX_STEPS = 100;

  private final long started = System.nanoTime();
  private final List<Step> steps = new ArrayList<>();
  private long mutatingWebhooks;
  private long validatingWebhooks;
  private long queued;
  private volatile boolean trusted;

  /// A step, which began when the one before it ended.
  ///
  /// @param name what was done, for people
  /// @param end in nanoseconds since the request began
  public record Step(String name, long end) {}

  /// Handles a request, of which this is the trace.
  public <T> T during(Supplier<T> handling) {
    return ScopedValue.where(CURRENT, this).call(handling::get);
  }

  /// Reports the end of a step of the request that this thread handles, if it handles one.
  public static void completed(String step) {
    if (CURRENT.isBound()) {
      CURRENT.get().add(step);
    }
  }

  /// Returns the trace of the request that this thread handles, for what continues on other
  /// threads; outside of requests one that nobody reads.
  public static RequestTrace current() {
    return CURRENT.isBound() ? CURRENT.get() : new RequestTrace();
  }

  private synchronized void add(String step) {
    if (steps.size() < MAX_STEPS) {
      steps.add(new Step(step, System.nanoTime() - started));
    }
  }

  /// Reports the call of a mutating webhook. They are called one after the other.
  public synchronized void addMutatingWebhook(Duration duration) {
    mutatingWebhooks += duration.toNanos();
  }

  /// Reports the call of a validating webhook. They are called at the same time.
  public synchronized void addValidatingWebhook(Duration duration) {
    validatingWebhooks = Math.max(validatingWebhooks, duration.toNanos());
  }

  /// Reports how long the request has waited for its turn.
  public synchronized void addQueued(Duration duration) {
    queued += duration.toNanos();
  }

  /// Says that the client may have its own trace continued.
  public void trust() {
    trusted = true;
  }

  boolean isTrusted() {
    return trusted;
  }

  /// Returns for how long the request waited for webhooks and for its turn.
  public synchronized Duration outside() {
    return Duration.ofNanos(mutatingWebhooks + validatingWebhooks + queued);
  }

  /// Returns for how long the request waited for mutating webhooks.
  public synchronized Duration mutatingWebhooks() {
    return Duration.ofNanos(mutatingWebhooks);
  }

  /// Returns for how long the request waited for validating webhooks.
  public synchronized Duration validatingWebhooks() {
    return Duration.ofNanos(validatingWebhooks);
  }

  /// Returns for how long the request waited for its turn.
  public synchronized Duration queued() {
    return Duration.ofNanos(queued);
  }

  /// When the request began, on the clock of `System.nanoTime`.
  public long started() {
    return started;
  }

  /// Returns how long ago the request began.
  public Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - started);
  }

  /// Returns the steps so far, in their order.
  public synchronized List<Step> steps() {
    return List.copyOf(steps);
  }
}
