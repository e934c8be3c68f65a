package io.binnacle.rehearse;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Waits for disruption budgets on the copy's clock, where `kubectl drain` would wait on the real
/// one, and for ever. Thread-safe.
final class Evictions {
  /// As in kubectl.
  static final Duration RETRY = Duration.ofSeconds(5);

  /// After this, the client's own retry takes over, before the request times out.
  private static final Duration LONGEST_REQUEST = Duration.ofSeconds(30);

  private static final Duration LONGEST_TERMINATION = Duration.ofMillis(300);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int FORBIDDEN = 403;

  private final Supplier<ClusterCopy> copy;
  private final ReentrantLock turn = new ReentrantLock();
  private final AtomicInteger waiting = new AtomicInteger();
  private final Map<ObjectKey, String> blocked = new ConcurrentHashMap<>();

  Evictions(Supplier<ClusterCopy> copy) {
    this.copy = copy;
  }

  /// @param evict handles the request
  Response handle(ObjectKey pod, Supplier<Response> evict) {
    try {
      Response response = evictWhenAllowed(pod, evict);
      if (response.status() / 100 == 2) {
        blocked.remove(pod);
        awaitTermination(pod);
      }
      return response;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiErrors.internal("interrupted", e);
    }
  }

  private Response evictWhenAllowed(ObjectKey pod, Supplier<Response> evict)
      throws InterruptedException {
    Deadline deadline = Deadline.after(LONGEST_REQUEST);
    while (true) {
      Optional<String> refusal;
      turn.lock();
      try {
        refusal = refusalOf(pod);
        if (refusal.isEmpty() || deadline.passed()) {
          return evict.get();
        }
      } finally {
        turn.unlock();
      }
      blocked.put(pod, refusal.get());
      if (copy.get().isSettled()) {
        throw new ApiException(
            Status.failure(
                FORBIDDEN, "Forbidden", "the drain would wait forever: " + refusal.get()));
      }
      waiting.incrementAndGet();
      try {
        copy.get().sleep(RETRY);
      } finally {
        waiting.decrementAndGet();
      }
    }
  }

  private Optional<String> refusalOf(ObjectKey pod) {
    ObjectValue eviction =
        ObjectValue.builder()
            .put("apiVersion", "policy/v1")
            .put("kind", "Eviction")
            .put("metadata", ObjectValue.of("name", Value.of(pod.name())))
            .build();
    try {
      copy.get().client().forDryRun().create(Pod.TYPE.resource(), pod, "eviction", eviction);
      return Optional.empty();
    } catch (ApiFailure e) {
      Status status = e.status();
      String cause =
          status.details().stream()
              .flatMap(details -> details.causes().stream())
              .map(Status.Cause::message)
              .findFirst()
              .orElse(status.message());
      return Optional.of(cause).filter(_ -> status.code() == TOO_MANY_REQUESTS);
    }
  }

  /// kubectl sleeps for a second unless the Pod is gone at its first look.
  private void awaitTermination(ObjectKey pod) throws InterruptedException {
    Deadline deadline = Deadline.after(LONGEST_TERMINATION);
    while (!deadline.passed()
        && copy.get().get(Pod.TYPE.resource(), pod).filter(Metadata::isBeingDeleted).isPresent()) {
      Thread.sleep(CHECK_INTERVAL);
    }
  }

  boolean areWaiting() {
    return waiting.get() > 0;
  }

  /// Returns why each Pod that the command wanted to evict was not evicted.
  Map<ObjectKey, String> blocked() {
    return new TreeMap<>(blocked);
  }
}
