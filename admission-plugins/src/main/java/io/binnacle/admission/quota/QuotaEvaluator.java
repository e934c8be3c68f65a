package io.binnacle.admission.quota;

import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Checks requests against the quotas of their namespaces and updates the quotas' usage, as
/// upstream's `quotaEvaluator` does. Concurrent requests of a namespace are evaluated in one batch
/// by one of their threads, with one write of each quota. Thread-safe.
final class QuotaEvaluator {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// The maximum number of retries after conflicting updates of quotas.
  private static final int RETRIES = 3;

  private static final Status TIMED_OUT =
      Status.failure(
          500, "InternalError", "Internal error occurred: resource quota evaluation timed out");

  private final QuotaAccessor accessor;
  private final RequiredQuotas required;
  private final Map<String, NamespaceQueue> queues = new ConcurrentHashMap<>();

  QuotaEvaluator(QuotaAccessor accessor, RequiredQuotas required) {
    this.accessor = accessor;
    this.required = required;
  }

  /// The queue of the requests for one namespace. The thread that holds its lock evaluates a batch.
  private static final class NamespaceQueue {
    final ReentrantLock lock = new ReentrantLock();

    /// Requests that no batch includes yet. Guarded by itself.
    final List<Waiter> waiting = new ArrayList<>();

    /// The number of requests that use this queue. Changed only within `queues.compute` and
    /// `queues.computeIfPresent`, which also drops a queue that nobody uses.
    int users;
  }

  /// A request that waits for its evaluation. The thread that holds the queue's lock sets the
  /// result; only a timeout is set without the lock.
  private static final class Waiter {
    final AdmissionRequest request;
    final Evaluator evaluator;
    boolean evaluated;
    Optional<Status> refusal = Optional.empty();
    Optional<SpiException> failure = Optional.empty();

    Waiter(AdmissionRequest request, Evaluator evaluator) {
      this.request = request;
      this.evaluator = evaluator;
    }

    void allow() {
      evaluated = true;
    }

    void refuse(Status status) {
      evaluated = true;
      refusal = Optional.of(status);
    }

    void fail(SpiException cause) {
      evaluated = true;
      failure = Optional.of(cause);
    }
  }

  /// Evaluates one request.
  ///
  /// @return the error, when the request exceeds a quota
  /// @throws SpiException when the quotas cannot be read
  Optional<Status> evaluate(AdmissionRequest request, Evaluator evaluator) throws SpiException {
    String namespace = request.key().namespace();
    Waiter waiter = new Waiter(request, evaluator);
    NamespaceQueue queue =
        queues.compute(
            namespace,
            (name, existing) -> {
              NamespaceQueue joined = existing == null ? new NamespaceQueue() : existing;
              joined.users++;
              return joined;
            });
    try {
      awaitEvaluation(queue, namespace, waiter);
    } finally {
      queues.computeIfPresent(
          namespace, (name, existing) -> --existing.users == 0 ? null : existing);
    }
    if (waiter.failure.isPresent()) {
      throw waiter.failure.get();
    }
    return waiter.refusal;
  }

  /// Waits for the queue's lock. By then another thread may have evaluated the request; otherwise
  /// this thread evaluates all requests that wait, as one batch.
  private void awaitEvaluation(NamespaceQueue queue, String namespace, Waiter waiter) {
    synchronized (queue.waiting) {
      queue.waiting.add(waiter);
    }
    if (!tryLock(queue)) {
      synchronized (queue.waiting) {
        queue.waiting.remove(waiter);
      }
      waiter.refuse(TIMED_OUT);
      return;
    }
    try {
      if (waiter.evaluated) {
        return;
      }
      List<Waiter> waiters;
      synchronized (queue.waiting) {
        waiters = List.copyOf(queue.waiting);
        queue.waiting.clear();
      }
      evaluateBatch(namespace, waiters);
    } finally {
      queue.lock.unlock();
    }
  }

  private static boolean tryLock(NamespaceQueue queue) {
    try {
      return queue.lock.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void evaluateBatch(String namespace, List<Waiter> waiters) {
    try {
      List<Quota> quotas = accessor.quotas(namespace);
      for (Waiter waiter : waiters) {
        required.refusal(quotas, waiter.request, waiter.evaluator).ifPresent(waiter::refuse);
      }
      evaluateBatch(namespace, quotas, unevaluated(waiters), RETRIES);
    } catch (SpiException e) {
      unevaluated(waiters).forEach(waiter -> waiter.fail(e));
    }
  }

  private static List<Waiter> unevaluated(List<Waiter> waiters) {
    return waiters.stream().filter(waiter -> !waiter.evaluated).toList();
  }

  private void evaluateBatch(
      String namespace, List<Quota> quotas, List<Waiter> waiters, int retries) throws SpiException {
    List<Quota> current = quotas;
    for (Waiter waiter : waiters) {
      QuotaCheck check = QuotaCheck.of(current, waiter.request, waiter.evaluator);
      check.refusal().ifPresent(waiter::refuse);
      if (waiter.evaluated) {
        continue;
      }
      boolean addsUsage = !check.quotas().equals(current);
      if (waiter.request.dryRun() || !addsUsage) {
        waiter.allow();
      } else {
        current = check.quotas();
      }
    }
    List<String> failed = new ArrayList<>();
    Optional<ApiFailure> failure = Optional.empty();
    for (Quota quota : current) {
      if (quota.hasChangedUsage()) {
        try {
          accessor.update(namespace, quota);
        } catch (ApiFailure e) {
          failed.add(quota.name());
          failure = Optional.of(e);
        }
      }
    }
    List<Waiter> remaining = unevaluated(waiters);
    if (failure.isEmpty()) {
      remaining.forEach(Waiter::allow);
    } else if (retries == 0) {
      Status status = failure.get().status();
      remaining.forEach(waiter -> waiter.refuse(status));
    } else {
      // The requests are checked again only against the quotas that could not be written. One that
      // was deleted no longer limits anything.
      evaluateBatch(namespace, accessor.refresh(namespace, failed), remaining, retries - 1);
    }
  }
}
