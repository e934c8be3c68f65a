package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Reads, commits and watches. Every read asks the database, so every read is linearizable.
/// Thread-safe.
final class PostgresStore implements Store {
  private final Database database;
  private final NewestRevision newest;
  private final Set<PostgresSubscription> subscriptions = ConcurrentHashMap.newKeySet();

  PostgresStore(Database database, NewestRevision newest) {
    this.database = database;
    this.newest = newest;
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    return database.read(
        options.deadline(),
        (transaction, state) -> {
          long revision = state.readable(options.atRevision());
          return new ReadResult(revision, new EntriesTable(transaction).get(key, revision));
        });
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    long limit = options.limit() == 0 ? Integer.MAX_VALUE : options.limit();
    return database.read(
        options.read().deadline(),
        (transaction, state) -> {
          long revision = state.readable(options.read().atRevision());
          EntriesTable entries = new EntriesTable(transaction);
          List<Entry> found = new ArrayList<>();
          entries.visit(range, revision, limit + 1, options.keysOnly(), found::add);
          if (found.size() <= limit) {
            return new Page(revision, found, Optional.empty(), 0);
          }
          Bytes next = found.removeLast().key();
          long remaining = entries.count(range.from(next), revision);
          return new Page(revision, found, Optional.of(next), remaining);
        });
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return database.read(
        options.deadline(),
        (transaction, state) ->
            new EntriesTable(transaction).count(range, state.readable(options.atRevision())));
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    StorageLimits.check(commit);
    CommitResult result =
        database.write(
            commit.deadline(), (transaction, state) -> commit(commit, transaction, state));
    newest.advanceTo(result.revision());
    return result;
  }

  private static CommitResult commit(Commit commit, Transaction transaction, State state)
      throws SQLException, StorageException {
    EntriesTable entries = new EntriesTable(transaction);
    List<Optional<Entry>> current = new ArrayList<>();
    boolean conditionsHold = true;
    for (Condition condition : commit.conditions()) {
      Optional<Entry> entry = entries.get(condition.key(), state.revision());
      current.add(entry);
      conditionsHold &= entry.map(Entry::modRevision).orElse(0L) == condition.expectedModRevision();
    }
    if (!conditionsHold) {
      transaction.rollback();
      return new CommitResult.Conflict(state.revision(), current);
    }
    boolean hasPuts = false;
    for (Change change : commit.changes()) {
      if (change instanceof Change.Put put) {
        hasPuts = true;
        if (put.leaseId() != 0) {
          PostgresLeases.find(transaction, put.leaseId());
        }
      }
    }
    if (hasPuts && state.quota() > 0 && state.bytes() >= state.quota()) {
      throw new StorageException(
          Code.NO_SPACE,
          "the store holds " + state.bytes() + " bytes; its quota is " + state.quota());
    }
    return entries.apply(state, commit.changes());
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    State state = database.read(Deadline.usual(), (_, found) -> found);
    long from = after == 0 ? state.compacted() : after;
    state.requireKept(from);
    PostgresSubscription subscription =
        new PostgresSubscription(database, newest, range, from, options, listener);
    subscriptions.add(subscription);
    try {
      // The store may have ended its watches just before this one was among them.
      database.requireOpen();
    } catch (StorageException closed) {
      subscriptions.remove(subscription);
      throw closed;
    }
    subscription.start(() -> subscriptions.remove(subscription));
    return subscription;
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    database.requireOpen();
    return switch (consistency) {
      case LOCAL -> newest.get();
      case LINEARIZABLE -> database.read(Deadline.usual(), (_, state) -> state.revision());
    };
  }

  /// Ends all watches, after the database was closed.
  void endWatches() {
    subscriptions.forEach(PostgresSubscription::wake);
  }
}
