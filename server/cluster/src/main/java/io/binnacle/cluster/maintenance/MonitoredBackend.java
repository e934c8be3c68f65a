package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.storage.DelegatingBackend;
import io.binnacle.apimachinery.storage.DelegatingStore;
import io.binnacle.spi.Meters;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// A store whose health and problems include commits that keep failing, whatever the store says of
/// itself. It stays readable then, so that the server stays ready for reads. Thread-safe.
public final class MonitoredBackend implements DelegatingBackend {
  /// With less time, a timeout says more about the client than about the store.
  private static final Duration SHORTEST_FAIR_TIMEOUT = Duration.ofSeconds(2);

  private final StorageBackend backend;
  private final LongSupplier nanoTime;
  private final WriteFailures failures;
  private final Store store = new MonitoredStore();
  private volatile boolean isStalled;

  /// @param meters receives the counter `write_failures`
  public MonitoredBackend(StorageBackend backend, Meters meters, LongSupplier nanoTime) {
    this.backend = backend;
    this.nanoTime = nanoTime;
    this.failures = new WriteFailures(meters, nanoTime);
  }

  private final class MonitoredStore implements DelegatingStore {
    @Override
    public Store delegate() {
      return backend.store();
    }

    @Override
    public CommitResult commit(Commit commit) throws StorageException {
      long began = nanoTime.getAsLong();
      boolean hasTime = commit.deadline().remaining().compareTo(SHORTEST_FAIR_TIMEOUT) >= 0;
      try {
        CommitResult result = delegate().commit(commit);
        // A full store still deletes.
        if (result instanceof CommitResult.Committed && hasPuts(commit)) {
          failures.recordSuccess();
        }
        return result;
      } catch (StorageException e) {
        WriteFailures.Reason.of(e.reason())
            .filter(_ -> hasTime || !commit.deadline().passed())
            .ifPresent(reason -> recordFailure(reason, String.valueOf(e.getMessage()), began));
        throw e;
      } catch (RuntimeException e) {
        recordFailure(WriteFailures.Reason.ERROR, e.toString(), began);
        throw e;
      }
    }
  }

  private static boolean hasPuts(Commit commit) {
    for (Change change : commit.changes()) {
      if (change instanceof Change.Put) {
        return true;
      }
    }
    return false;
  }

  private void recordFailure(WriteFailures.Reason reason, String cause, long began) {
    if (Thread.currentThread().isInterrupted()) {
      return;
    }
    // A store that reports its own outage also knows first when the outage is over.
    if (backend.health().writable()) {
      failures.recordFailure(reason, cause, began);
    } else {
      failures.recordKnownOutage(reason);
    }
  }

  @Override
  public void setStalled(boolean isStalled) {
    this.isStalled = isStalled;
    backend.setStalled(isStalled);
  }

  @Override
  public StorageHealth health() {
    if (isStalled) {
      return StorageHealth.down("the server is stalled; see the thread dump in its log");
    }
    StorageHealth own = backend.health();
    Optional<StorageProblem> failing = own.writable() ? failures.problem() : Optional.empty();
    if (failing.isEmpty()) {
      return own;
    }
    String message = failing.get().message();
    return new StorageHealth(
        own.readable(),
        /* writable= */ false,
        own.leader(),
        own.lag(),
        own.message().isEmpty() ? message : message + "; " + own.message());
  }

  @Override
  public List<StorageProblem> problems() {
    return backend.health().writable()
        ? Stream.concat(failures.problem().stream(), backend.problems().stream()).toList()
        : backend.problems();
  }

  @Override
  public Store store() {
    return store;
  }

  @Override
  public StorageBackend backend() {
    return backend;
  }

  @Override
  public Optional<StorageBackend> fork(Ticker ticker) {
    return backend.fork(ticker);
  }
}
