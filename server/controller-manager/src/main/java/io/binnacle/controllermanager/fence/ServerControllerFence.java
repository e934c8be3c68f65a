package io.binnacle.controllermanager.fence;

import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The fence of the API server's own controllers. They run on every server, and write only after
/// [#isLeader] has returned true. Thread-safe.
public final class ServerControllerFence implements WriteFence {
  private static final Logger LOG = LoggerFactory.getLogger(ServerControllerFence.class);

  /// The time that a deposed server gets to learn of the new leader. If it began another term at
  /// once, it would depose the rightful leader.
  static final Duration BACKOFF = Duration.ofSeconds(2);

  private final TermKey key;
  private final BooleanSupplier leadsStore;
  private final LongSupplier nanoTime;

  /// Held while a term is begun or discarded.
  private final ReentrantLock lock = new ReentrantLock();

  private volatile Optional<Term> term = Optional.empty();
  private long nextAttempt;

  public ServerControllerFence(TermKey.Candidate candidate, LongSupplier nanoTime) {
    this.key = TermKey.ofServerControllers(candidate);
    this.leadsStore = candidate.isLeader();
    this.nanoTime = nanoTime;
    this.nextAttempt = nanoTime.getAsLong();
  }

  /// Whether this server leads the store and has a term. On a new leader, the first call begins the
  /// term and waits for the store.
  public boolean isLeader() {
    lock.lock();
    try {
      if (!leadsStore.getAsBoolean()) {
        term.ifPresent(Term::end);
        term = Optional.empty();
      } else if (term.filter(Term::hasEnded).isPresent()) {
        term = Optional.empty();
        nextAttempt = nanoTime.getAsLong() + BACKOFF.toNanos();
      } else if (term.isEmpty() && nanoTime.getAsLong() - nextAttempt >= 0) {
        term = tryBegin();
      }
      return term.isPresent();
    } finally {
      lock.unlock();
    }
  }

  private Optional<Term> tryBegin() {
    try {
      Optional<TermKey.Reading> reading = key.readIfLeader();
      return reading.isPresent() ? key.tryBegin(reading.get()) : Optional.empty();
    } catch (StorageException e) {
      // Health checks and the store's own log report an unavailable store.
      LOG.atDebug()
          .addKeyValue("cause", e.getMessage())
          .log("cannot begin a leadership term; retrying");
      return Optional.empty();
    }
  }

  @Override
  public CommitResult commit(Store store, Commit commit) throws StorageException {
    return term.orElseThrow(Term::deposed).commit(store, commit);
  }
}
