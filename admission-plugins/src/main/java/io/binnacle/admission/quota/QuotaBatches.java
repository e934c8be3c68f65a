package io.binnacle.admission.quota;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Checks requests against the quotas of their namespaces and updates the quotas' usage. Concurrent
/// requests of a namespace are evaluated in one batch by one of their threads, with one write of
/// each quota. Thread-safe.
final class QuotaBatches {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// How often a batch tries to write quotas that others keep changing.
  private static final int ATTEMPTS = 4;

  private static final Status TIMED_OUT =
      Status.failure(
          500, "InternalError", "Internal error occurred: resource quota evaluation timed out");

  private final QuotaLedger ledger;
  private final RequiredQuotas required;
  private final Map<String, NamespaceQueue> queues = new ConcurrentHashMap<>();

  QuotaBatches(QuotaLedger ledger, RequiredQuotas required) {
    this.ledger = ledger;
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
    if (!ledger.hasQuotas(namespace)) {
      return required.refusal(List.of(), request, evaluator);
    }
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

  private void evaluateBatch(String namespace, List<Waiter> batch) {
    try {
      List<QuotaAccount> accounts = ledger.open(namespace);
      for (Waiter waiter : batch) {
        required.refusal(accounts, waiter.request, waiter.evaluator).ifPresent(waiter::refuse);
      }
      for (int attempt = 1; ; attempt++) {
        for (Waiter waiter : unevaluated(batch)) {
          charge(waiter, accounts);
        }
        SequencedMap<ObjectKey, Status> errors = ledger.save(accounts);
        if (errors.isEmpty() || attempt == ATTEMPTS) {
          unevaluated(batch)
              .forEach(
                  errors.isEmpty()
                      ? Waiter::allow
                      : each -> each.refuse(errors.lastEntry().getValue()));
          return;
        }
        // The quotas that were written must not be charged twice.
        accounts = ledger.reopen(errors.keySet());
      }
    } catch (SpiException e) {
      unevaluated(batch).forEach(waiter -> waiter.fail(e));
    }
  }

  /// Decides a request at once, unless it pays: then it has to wait until the quotas are written.
  private static void charge(Waiter waiter, List<QuotaAccount> accounts) {
    QuotaCharge charge = new QuotaCharge(waiter.request, waiter.evaluator, accounts);
    Optional<String> objection = charge.objection();
    if (objection.isPresent()) {
      waiter.refuse(AdmissionErrors.forbidden(waiter.request, objection.get()));
    } else if (charge.isFree()) {
      waiter.allow();
    } else {
      charge.pay();
    }
  }

  private static List<Waiter> unevaluated(List<Waiter> waiters) {
    return waiters.stream().filter(waiter -> !waiter.evaluated).toList();
  }
}
