package io.binnacle.etcd.keyspace;

import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the clients' requests against the store, each as one atomic step. Thread-safe.
///
/// A write is planned on this member's newest revision and committed on the condition that what it
/// has read is unchanged; after a conflict it is planned again. Whatever ends without a commit, a
/// refusal too, counts only if it was planned on a linearizable read.
///
/// The storage SPI has no conditions on ranges. A write that depends on one first takes a lock in
/// the [KeySpaceState], which fails all other commits. Anybody may break that lock, since its
/// holder's commit then fails too. The SPI also limits the keys of a commit: more are deleted by
/// naming their ranges in the state, which hides them at once, and are removed afterwards.
public final class KeySpace {
  private static final Logger LOG = LoggerFactory.getLogger(KeySpace.class);

  /// As in etcd.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(7);

  /// How long writers wait for another member to open the key space before they do it themselves.
  private static final Duration TAKEOVER_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(50);

  /// Reads from a view.
  @FunctionalInterface
  public interface Query<T> {
    T run(View view) throws EtcdException, StorageException;
  }

  /// Decides what to change. May be called several times, so it must have no other effect.
  @FunctionalInterface
  public interface Planner<T> {
    Completion<T> plan(View view, Mutation mutation) throws EtcdException, StorageException;
  }

  /// Makes the result of a write. Called once.
  @FunctionalInterface
  public interface Completion<T> {
    T complete(MutationResult applied) throws EtcdException, StorageException;
  }

  private final Store store;
  private final Optional<ApiObjects> objects;
  private final StateCache states;

  /// Gives the writers of this member turns while the key space is not open, so that none starves.
  /// Correctness does not depend on it.
  private final ReadWriteLock turns = new ReentrantReadWriteLock(/* fair= */ true);

  /// Whether a linearizable read has succeeded. Until then this member's users and roles may be of
  /// any age, so no request is answered from them.
  private volatile boolean hasCaughtUp;

  /// Whether a writer of this member is opening the key space in place of another member.
  private final AtomicBoolean takingOver = new AtomicBoolean();

  /// @param objects those of an API server in the same store; empty if there is none
  public KeySpace(Store store, Optional<ApiObjects> objects, Clock clock) {
    this.store = store;
    this.objects = objects;
    this.states = new StateCache(store, clock);
  }

  /// Whether the store also has the objects of an API server.
  public boolean sharesStore() {
    return objects.isPresent();
  }

  /// Runs a query on the newest revision. It runs again if that is compacted under it.
  public <T> T read(ClientIdentity caller, Consistency consistency, Query<T> query)
      throws EtcdException, StorageException {
    Deadline deadline = Deadline.after(REQUEST_TIMEOUT);
    while (true) {
      try (RequestMemory.Scope _ = RequestMemory.current().scope()) {
        return query.run(view(caller, consistency, deadline));
      } catch (StorageException e) {
        if (e.reason() != StorageException.Code.COMPACTED || deadline.passed()) {
          throw e;
        }
      }
    }
  }

  /// Runs a query on this member's newest revision, and once more on a linearizable one if it
  /// refuses: this member may not know a new lease or permission yet.
  public <T> T readLocalFirst(ClientIdentity caller, Query<T> query)
      throws EtcdException, StorageException {
    try {
      return read(caller, Consistency.LOCAL, query);
    } catch (EtcdException refusal) {
      return read(caller, Consistency.LINEARIZABLE, query);
    }
  }

  /// Plans and commits a write. It does not see the API server's objects.
  public <T> T write(ClientIdentity caller, Planner<T> planner)
      throws EtcdException, StorageException {
    try (Write<T> write = new Write<>(caller.withoutObjects(), planner)) {
      return write.run();
    }
  }

  private View view(ClientIdentity caller, Consistency consistency, Deadline deadline)
      throws StorageException {
    Consistency needed = hasCaughtUp ? consistency : Consistency.LINEARIZABLE;
    ReadResult read =
        store.read(StoreKeys.STATE, new ReadOptions(needed, OptionalLong.empty(), deadline));
    if (!hasCaughtUp) {
      hasCaughtUp = true;
    }
    StateCache.Loaded loaded = states.load(read);
    List<KeyRange> deleted = loaded.state().deletedRanges();
    return new View(
        caller, new Revision(store, read.revision(), deleted, objects, caller.objects()), loaded);
  }

  /// Replaces the state, unless it has changed since it had this mod revision.
  private CommitResult replaceState(long modRevision, KeySpaceState state, Deadline deadline)
      throws StorageException {
    return store.commit(
        new Commit(
            List.of(new Condition(StoreKeys.STATE, modRevision)),
            List.of(new Change.Put(StoreKeys.STATE, StateCodec.encode(state), 0)),
            deadline));
  }

  /// Removes the keys of deleted ranges and the lock, unless somebody else has done it.
  private void open(long stateRevision, KeySpaceState state) throws StorageException {
    if (new DeletedRangeSweep(store, stateRevision).run(state.deletedRanges())) {
      replaceState(stateRevision, state.opened(), Deadline.usual());
    }
  }

  /// The attempts of one write.
  private final class Write<T> implements AutoCloseable {
    private final ClientIdentity caller;
    private final Planner<T> planner;
    private final Deadline deadline = Deadline.after(REQUEST_TIMEOUT);
    private Consistency consistency = Consistency.LOCAL;
    private @Nullable Lock turn;

    /// The state with which this write has closed the key space, and its mod revision.
    private @Nullable KeySpaceState ownState;

    private long ownStateRevision;

    /// What the last attempt has applied, and how it makes the result.
    private record Outcome<T>(Completion<T> completion, MutationResult applied) {}

    Write(ClientIdentity caller, Planner<T> planner) {
      this.caller = caller;
      this.planner = planner;
    }

    T run() throws EtcdException, StorageException {
      Outcome<T> outcome = attemptUntilApplied();
      try (RequestMemory.Scope _ = RequestMemory.current().scope()) {
        return outcome.completion().complete(outcome.applied());
      } catch (StorageException e) {
        // No error may say that nothing was applied.
        throw new StorageException(
            StorageException.Code.INDETERMINATE,
            "the transaction was applied, but its result cannot be read",
            e);
      }
    }

    private Outcome<T> attemptUntilApplied() throws EtcdException, StorageException {
      while (!deadline.passed()) {
        try (RequestMemory.Scope _ = RequestMemory.current().scope()) {
          Optional<Outcome<T>> outcome = attempt(view(caller, consistency, deadline));
          if (outcome.isPresent()) {
            return outcome.get();
          }
        } catch (EtcdException refusal) {
          if (consistency == Consistency.LINEARIZABLE) {
            throw refusal;
          }
        } catch (StorageException e) {
          boolean viewMayBeStale =
              e.reason() == StorageException.Code.COMPACTED
                  || (e.reason() == StorageException.Code.LEASE_NOT_FOUND
                      && consistency == Consistency.LOCAL);
          if (!viewMayBeStale) {
            throw e;
          }
        }
        consistency = Consistency.LINEARIZABLE;
      }
      throw EtcdError.TIMEOUT.exception();
    }

    /// @return empty if another attempt is needed
    private Optional<Outcome<T>> attempt(View view) throws EtcdException, StorageException {
      Mutation mutation = new Mutation(view);
      Completion<T> completion = planner.plan(view, mutation);
      if (mutation.changesNothing()) {
        return consistency == Consistency.LINEARIZABLE
            ? Optional.of(new Outcome<>(completion, MutationResult.nothing(view)))
            : Optional.empty();
      }
      boolean holdsLock = ownState != null && view.stateRevision() == ownStateRevision;
      if (!holdsLock && (mutation.needsLock() || !view.state().isOpen())) {
        advanceTowardsCommit(view, mutation.needsLock());
        return Optional.empty();
      }
      Mutation.Prepared prepared = mutation.prepare(deadline);
      if (!(store.commit(prepared.commit()) instanceof CommitResult.Committed committed)) {
        return Optional.empty();
      }
      ownState = prepared.state().isOpen() ? null : prepared.state();
      ownStateRevision = committed.revision();
      MutationResult applied =
          new MutationResult(view.keys(), prepared.commit().changes(), committed);
      return Optional.of(new Outcome<>(completion, applied));
    }

    /// Takes the next of these steps: this member's turn, the wait for other members, the lock.
    private void advanceTowardsCommit(View view, boolean needsLock) throws StorageException {
      Lock wanted = needsLock ? turns.writeLock() : turns.readLock();
      if (!wanted.equals(turn) && !turns.writeLock().equals(turn)) {
        takeTurn(wanted);
      } else if (!view.state().isOpen()) {
        awaitOtherState(view);
      } else {
        KeySpaceState locked = view.state().withLock();
        if (replaceState(view.stateRevision(), locked, deadline)
            instanceof CommitResult.Committed committed) {
          ownState = locked;
          ownStateRevision = committed.revision();
        }
      }
    }

    private void takeTurn(Lock wanted) {
      endTurn();
      try {
        if (wanted.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
          turn = wanted;
        }
      } catch (InterruptedException e) {
        // The next call of the store fails for it.
        Thread.currentThread().interrupt();
      }
    }

    private void endTurn() {
      if (turn != null) {
        turn.unlock();
        turn = null;
      }
    }

    private void awaitOtherState(View closed) throws StorageException {
      Deadline takeover = Deadline.after(TAKEOVER_TIMEOUT);
      long pauseNanos = FIRST_PAUSE.toNanos();
      while (!deadline.passed()
          && view(caller, Consistency.LOCAL, deadline).stateRevision() <= closed.stateRevision()) {
        if (takeover.passed() && takingOver.compareAndSet(false, true)) {
          try {
            open(closed.stateRevision(), closed.state());
            return;
          } finally {
            takingOver.set(false);
          }
        }
        LockSupport.parkNanos(pauseNanos);
        pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE.toNanos());
      }
    }

    @Override
    public void close() {
      try {
        if (ownState != null) {
          open(ownStateRevision, ownState);
        }
      } catch (StorageException e) {
        LOG.atWarn()
            .addKeyValue("reason", e.getMessage())
            .log("cannot clean up after a transaction on etcd keys; retrying on the next write");
      } finally {
        endTurn();
      }
    }
  }
}
