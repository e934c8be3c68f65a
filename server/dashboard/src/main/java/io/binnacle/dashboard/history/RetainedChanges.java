package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.SecretValues;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.registry.StorageErrors;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the changes that the store has not compacted yet, as a watch from an old revision does.
/// Thread-safe.
public final class RetainedChanges {
  private static final String NAMESPACES = StorageKeys.ROOT + "namespaces/";

  /// kube-apiserver's default `--etcd-compaction-interval`.
  private static final Duration SECRET_HISTORY = Duration.ofMinutes(5);

  private final StorageBackend storage;
  private final RevisionTimes times;
  private final Deleters deleters;
  private final boolean limitsSecrets;

  /// Receives the changes in order, on the thread of a subscription, with the request's memory.
  @FunctionalInterface
  public interface Reader {
    /// @return false to stop
    /// @throws ApiException to fail the request
    boolean read(long revision, Event event);
  }

  /// @param storage returns decrypted values
  /// @param limitsSecrets whether the store keeps its history for longer than Kubernetes does
  public RetainedChanges(
      StorageBackend storage, RevisionTimes times, Deleters deleters, boolean limitsSecrets) {
    this.deleters = deleters;
    this.limitsSecrets = limitsSecrets;
    this.storage = storage;
    this.times = times;
  }

  /// Returns when this server received a revision; empty if that was before its start.
  public Optional<Instant> timeOf(long revision) {
    return times.of(revision);
  }

  /// Returns the user whose delete request has written a revision, if this server has handled it.
  public Optional<String> deleterOf(long revision) {
    return deleters.of(revision);
  }

  /// Returns the revision of the last write that any server has acknowledged.
  public long newestRevision() {
    try {
      return storage.store().revision(Consistency.LINEARIZABLE);
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  /// Reads the retained changes after one revision, up to and including another. Skips values that
  /// cannot be decrypted.
  ///
  /// @param keys selects some keys of the range, such as those of a namespace. This is much cheaper
  ///   than a reader that ignores the others, whose values may have to be loaded from files
  /// @return the revision after which no change is missing; above `after` if that is compacted
  long read(
      KeyRange range,
      Predicate<Bytes> keys,
      long after,
      long last,
      Deadline deadline,
      Reader reader) {
    return readAll(
        range,
        keys,
        after,
        last,
        deadline,
        (revision, event) -> !isReadable(event) || reader.read(revision, event));
  }

  /// As [#read], for the newest object with a key. A replay passes the changes of all other keys
  /// too, so it covers only the revisions from the object's creation to its last change.
  long readNewest(Bytes key, long after, long last, Deadline deadline, Reader reader) {
    KeyRange range = KeyRange.single(key);
    Optional<Entry> current;
    try {
      Page page = listKeys(range, Consistency.LOCAL, deadline);
      current =
          page.entries().stream()
              .filter(entry -> entry.modRevision() <= last && last <= page.revision())
              .findFirst();
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
    long from = Math.max(after, current.map(entry -> entry.createRevision() - 1).orElse(0L));
    long start =
        read(
            range, _ -> true, from, current.map(Entry::modRevision).orElse(last), deadline, reader);
    return start > from ? start : Math.max(after, Math.min(from, compactedRevision()));
  }

  /// As [#read], but also passes on the values that cannot be decrypted.
  public long readAll(
      KeyRange range,
      Predicate<Bytes> keys,
      long after,
      long last,
      Deadline deadline,
      Reader reader) {
    try {
      long start = Math.max(after, compactedRevision());
      long position = start;
      while (position < last) {
        try {
          new Replay(keys, last, reader).run(range, position, deadline);
          break;
        } catch (StorageException e) {
          if (e.reason() == StorageException.Code.COMPACTED && !deadline.passed()) {
            start = e.revision();
          } else if (e.reason() != StorageException.Code.SLOW_CONSUMER || deadline.passed()) {
            throw e;
          }
          position = Math.max(position, e.revision());
        }
      }
      return start;
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  /// Returns the revision after which the store has all changes.
  long compactedRevision() {
    try {
      return storage.maintenance().compactedRevision();
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  /// Returns the revision after which the earlier values of a resource's objects may be read. A
  /// user who gets access to Secrets must not find those that were replaced hours before.
  public long valuesStart(GroupVersionResource resource) {
    try {
      return limitsSecrets && SecretValues.isSecret(resource)
          ? times.olderThan(SECRET_HISTORY, storage.store().revision(Consistency.LOCAL))
          : 0;
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  /// Returns the revision after which changes belong to the present namespace of a name; `last` if
  /// there is none. An earlier namespace of that name may have had other owners, so a permission in
  /// the namespace must not reveal what came before.
  ///
  /// @param last the newest revision that the caller reads
  public long namespaceStart(String namespace, long last, Deadline deadline) {
    KeyRange key = KeyRange.single(Bytes.utf8(NAMESPACES + namespace));
    try {
      Page page = listKeys(key, Consistency.LOCAL, deadline);
      if (page.revision() < last) {
        // A member of a shared store that lags may still have the earlier namespace.
        page = listKeys(key, Consistency.LINEARIZABLE, deadline);
      }
      return page.entries().isEmpty() ? last : page.entries().getFirst().createRevision();
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  private Page listKeys(KeyRange range, Consistency consistency, Deadline deadline)
      throws StorageException {
    ReadOptions read = new ReadOptions(consistency, OptionalLong.empty(), deadline);
    return storage.store().list(range, new ListOptions(read, 0, /* keysOnly= */ true));
  }

  /// One subscription.
  private final class Replay implements ChangeListener {
    private final Predicate<Bytes> keys;
    private final long last;
    private final Reader reader;
    private final CountDownLatch done = new CountDownLatch(1);
    private final RequestMemory memory = RequestMemory.current();
    private volatile @Nullable StorageException failure;
    private volatile @Nullable ApiException rejection;

    Replay(Predicate<Bytes> keys, long last, Reader reader) {
      this.keys = keys;
      this.last = last;
      this.reader = reader;
    }

    void run(KeyRange range, long after, Deadline deadline) throws StorageException {
      try (Subscription subscription =
          storage.store().watch(range, after, WatchOptions.usual(), this)) {
        subscription.requestProgress();
        if (!done.await(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
          throw new StorageException(StorageException.Code.TIMEOUT, "timed out reading history");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new StorageException(StorageException.Code.TIMEOUT, "interrupted", e);
      }
      ApiException rejected = rejection;
      if (rejected != null) {
        throw rejected;
      }
      StorageException cause = failure;
      if (cause != null) {
        throw cause;
      }
    }

    @Override
    public void changed(ChangeBatch batch) {
      try {
        for (Event event : batch.events()) {
          if (done.getCount() > 0
              && batch.revision() <= last
              && keys.test(event.key())
              && !memory.during(() -> reader.read(batch.revision(), event))) {
            done.countDown();
          }
        }
      } catch (ApiException e) {
        rejection = e;
        done.countDown();
      } catch (RuntimeException damaged) {
        ended(
            Optional.of(
                new StorageException(
                    StorageException.Code.CORRUPT, "cannot decode an earlier revision", damaged)));
      }
      if (batch.revision() >= last) {
        done.countDown();
      }
    }

    @Override
    public void ended(Optional<StorageException> cause) {
      if (done.getCount() > 0) {
        failure = cause.orElse(null);
        done.countDown();
      }
    }
  }

  public static Optional<Entry> entryAfter(Event event) {
    return event instanceof Event.Put put ? Optional.of(put.entry()) : Optional.empty();
  }

  /// Returns the size of the values before and after a change.
  static long bytesOf(Event event) {
    return entries(event).mapToLong(entry -> entry.value().length()).sum();
  }

  static Stream<Entry> entries(Event event) {
    return Stream.concat(event.previous().stream(), entryAfter(event).stream());
  }

  private static boolean isReadable(Event event) {
    return entries(event).allMatch(entry -> UnreadableValue.reasonOf(entry.value()).isEmpty());
  }
}
