package io.binnacle.encryption;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A store whose callers see plain values, while the wrapped one has encrypted ones. A value that
/// cannot be decrypted becomes an `UnreadableValue`. The entries that a commit has replaced stay
/// encrypted, since nobody reads them. Thread-safe.
public final class EncryptedStore implements Store {
  private final Store store;
  private final Supplier<Encryption> encryption;

  /// @param encryption returns the current encryption, which may change
  public EncryptedStore(Store store, Supplier<Encryption> encryption) {
    this.store = store;
    this.encryption = encryption;
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    Encryption current = encryption.get();
    if (current.isOff()) {
      return store.commit(commit);
    }
    List<Change> changes = new ArrayList<>(commit.changes().size());
    for (Change change : commit.changes()) {
      changes.add(
          switch (change) {
            case Change.Put(Bytes key, Bytes value, long lease) ->
                new Change.Put(key, current.encrypt(key, value), lease);
            case Change.Delete delete -> delete;
          });
    }
    return switch (store.commit(new Commit(commit.conditions(), changes, commit.deadline()))) {
      case CommitResult.Committed committed -> committed;
      case CommitResult.Conflict(long revision, List<Optional<Entry>> entries) ->
          new CommitResult.Conflict(
              revision, entries.stream().map(entry -> entry.map(current::decrypt)).toList());
    };
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    ReadResult result = store.read(key, options);
    return result.entry().isEmpty()
        ? result
        : new ReadResult(result.revision(), result.entry().map(encryption.get()::decrypt));
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    Page page = store.list(range, options);
    Encryption current = encryption.get();
    return current.isOff()
        ? page
        : new Page(
            page.revision(),
            page.entries().stream().map(current::decrypt).toList(),
            page.next(),
            page.remaining());
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return store.count(range, options);
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    return store.watch(range, after, options, new DecryptingListener(listener));
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    return store.revision(consistency);
  }

  private final class DecryptingListener implements ChangeListener {
    private final ChangeListener listener;

    DecryptingListener(ChangeListener listener) {
      this.listener = listener;
    }

    @Override
    public void changed(ChangeBatch batch) {
      Encryption current = encryption.get();
      listener.changed(
          current.isOff()
              ? batch
              : new ChangeBatch(
                  batch.revision(),
                  batch.events().stream().map(event -> decrypt(event, current)).toList()));
    }

    private static Event decrypt(Event event, Encryption current) {
      return switch (event) {
        case Event.Put(Entry entry, Optional<Entry> previous) ->
            new Event.Put(current.decryptChange(entry), previous.map(current::decryptChange));
        case Event.Deleted(Bytes key, Optional<Entry> previous) ->
            new Event.Deleted(key, previous.map(current::decryptChange));
      };
    }

    @Override
    public void ended(Optional<StorageException> cause) {
      listener.ended(cause);
    }
  }
}
