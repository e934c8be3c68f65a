package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.registry.ResourceCache.Update;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts the objects of one resource to the served version before they enter its cache. Each
/// resource has a queue and a thread of its own, so that a slow or failing webhook delays no other
/// resource. A failed conversion is repeated until it succeeds; meanwhile reads fail with its
/// error. Thread-safe.
final class ConversionQueue {
  private static final Logger LOG = LoggerFactory.getLogger(ConversionQueue.class);
  private static final long FIRST_PAUSE_MILLIS = 200;
  private static final long LONGEST_PAUSE_MILLIS = 10_000;

  /// How many changed objects are converted together, by one call of the webhook.
  private static final int MAX_BATCH = 500;

  /// How long conversions may fail before all objects are reloaded. A reload drops the backlog,
  /// including objects that were deleted since. It also ends the resource's watches, hence the
  /// delay.
  private static final long RELOAD_NANOS = TimeUnit.SECONDS.toNanos(5);

  /// The cache that gets the converted objects.
  interface Target {
    /// Replaces all objects.
    void replace(long revision, List<ObjectVersion> served);

    /// Applies the changes of one commit.
    void apply(long revision, List<Update> served);

    /// Reads all objects from the store again and passes them to [ConversionQueue#load].
    void reload();
  }

  /// The cache is behind, because some of its objects cannot be converted.
  static final class Failure extends SpiException {
    private static final long serialVersionUID = 1L;

    private final ApiException error;

    private Failure(ApiException error) {
      super(ErrorKind.UNAVAILABLE, "NOT_CONVERTED", error.status().message(), error);
      this.error = error;
    }

    /// Returns the response for a read that needs all objects.
    ApiException error() {
      return error;
    }
  }

  private sealed interface Change {
    long revision();

    /// The objects to convert.
    List<ObjectVersion> stored();

    /// @param served the converted objects of this change and of later ones
    void apply(Target target, Iterator<ObjectVersion> served);
  }

  /// All objects at a revision.
  private record Load(long revision, List<ObjectVersion> stored) implements Change {
    @Override
    public void apply(Target target, Iterator<ObjectVersion> served) {
      List<ObjectVersion> objects = new ArrayList<>(stored.size());
      stored.forEach(_ -> objects.add(served.next()));
      target.replace(revision, objects);
    }
  }

  private record Commit(long revision, List<Update> updates) implements Change {
    @Override
    public List<ObjectVersion> stored() {
      return updates.stream().flatMap(update -> update.after().stream()).toList();
    }

    @Override
    public void apply(Target target, Iterator<ObjectVersion> served) {
      List<Update> converted = new ArrayList<>(updates.size());
      for (Update update : updates) {
        converted.add(new Update(update.key(), update.after().map(_ -> served.next())));
      }
      target.apply(revision, converted);
    }
  }

  private final String resource;
  private final StorageConversion conversion;
  private final LongSupplier reportedRevision;
  private final Target target;
  private final ReentrantLock lock = new ReentrantLock();

  /// Not a `Watermark`: readers also wait for the next failure, and wake the retry.
  private final Condition changed = lock.newCondition();

  /// The changes that are still to be converted, by revision. Only the first may be a [Load].
  private final NavigableMap<Long, Change> waiting = new TreeMap<>();

  /// The changes that are being converted.
  private List<Change> current = List.of();

  private boolean loaded;
  private boolean running;
  private boolean closed;

  /// Whether a waiting reader has asked to retry at once.
  private boolean retryRequested;

  /// The result of the last call of [#appliedRevision].
  private long applied;

  private long failures;

  /// How many pauses have passed since the last success.
  private int pauses;

  /// When to read all objects again, on the monotonic clock.
  private long reloadAt;

  private @Nullable ApiException failure;

  /// @param resource the name of the resource, for log messages
  /// @param reportedRevision the revision up to which the store has reported all changes
  ConversionQueue(
      String resource, StorageConversion conversion, LongSupplier reportedRevision, Target target) {
    this.resource = resource;
    this.conversion = conversion;
    this.reportedRevision = reportedRevision;
    this.target = target;
  }

  /// Adds all objects at a revision, and drops the waiting changes up to it.
  void load(long revision, List<ObjectVersion> stored) {
    // Stores the applied revision now: with a `Load` in the queue it can no longer be computed.
    appliedRevision();
    add(new Load(revision, stored));
  }

  /// Adds the changes of one commit.
  void commit(long revision, List<Update> updates) {
    add(new Commit(revision, updates));
  }

  private void add(Change change) {
    lock.lock();
    try {
      if (closed) {
        return;
      }
      put(change);
      if (!running) {
        running = true;
        Thread.ofVirtual().name("convert-" + resource).start(this::run);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Adds a change to those that wait, unless a waiting [Load] already includes it.
  private void put(Change change) {
    if (!waiting.isEmpty()
        && waiting.firstEntry().getValue() instanceof Load all
        && all.revision() >= change.revision()) {
      return;
    }
    if (change instanceof Load) {
      waiting.headMap(change.revision(), true).clear();
    }
    waiting.put(change.revision(), change);
  }

  /// Returns the revision up to which all changes have been applied.
  long appliedRevision() {
    // Read before the queue: changes enter the queue before the store's reported revision rises.
    long reported = reportedRevision.getAsLong();
    lock.lock();
    try {
      if (!closed) {
        long complete =
            switch (oldestUnapplied()) {
              case null -> reported;
              case Commit commit -> commit.revision() - 1;
              case Load _ -> 0;
            };
        applied = Math.max(applied, complete);
      }
      return applied;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Change oldestUnapplied() {
    if (!current.isEmpty()) {
      return current.getFirst();
    }
    return waiting.isEmpty() ? null : waiting.firstEntry().getValue();
  }

  /// Waits until all changes up to a revision have been applied, or the queue is closed.
  ///
  /// @param revision a revision up to which the store has reported all changes; 0 to wait only
  ///   until all objects are loaded
  /// @throws StorageException `TIMEOUT` when the conversions take longer than the deadline allows
  void await(long revision, Deadline deadline) throws StorageException, Failure {
    lock.lock();
    try {
      long before = failures;
      while (isBehind(revision)) {
        ApiException why = failure;
        if (why != null && failures != before) {
          throw new Failure(why);
        }
        if (why != null && !retryRequested) {
          // The cause of the failure may be gone: do not wait for the end of the pause.
          retryRequested = true;
          changed.signalAll();
        }
        long remaining = deadline.remaining().toNanos();
        if (remaining <= 0) {
          throw new StorageException(
              StorageException.Code.TIMEOUT,
              "the objects of " + resource + " were not converted in time");
        }
        changed.awaitNanos(remaining);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.TIMEOUT, "interrupted", e);
    } finally {
      lock.unlock();
    }
  }

  private boolean isBehind(long revision) {
    if (closed) {
      return false;
    }
    Change first = oldestUnapplied();
    return !loaded || (first != null && (first instanceof Load || first.revision() <= revision));
  }

  private void run() {
    for (List<Change> next = takeNext(); !next.isEmpty(); next = takeNext()) {
      try {
        List<ObjectVersion> stored =
            next.stream().flatMap(change -> change.stored().stream()).toList();
        Iterator<ObjectVersion> served = ObjectVersion.toServed(stored, conversion).iterator();
        next.forEach(change -> change.apply(target, served));
        recordSuccess();
      } catch (RuntimeException e) {
        if (recordFailureAndPause(e)) {
          target.reload();
        }
      }
    }
  }

  /// Takes the changes to convert next; returns an empty list when none is left.
  private List<Change> takeNext() {
    lock.lock();
    try {
      if (closed || waiting.isEmpty()) {
        running = false;
        return List.of();
      }
      retryRequested = false;
      List<Change> next = new ArrayList<>(List.of(waiting.pollFirstEntry().getValue()));
      int objects = next.getFirst().stored().size();
      // After a failure the changes are converted one by one, since only some of them may fail.
      while (failure == null && !waiting.isEmpty() && objects < MAX_BATCH) {
        next.add(waiting.pollFirstEntry().getValue());
        objects += next.getLast().stored().size();
      }
      current = next;
      return next;
    } finally {
      lock.unlock();
    }
  }

  private void recordSuccess() {
    lock.lock();
    try {
      loaded |= current.stream().anyMatch(Load.class::isInstance);
      current = List.of();
      failure = null;
      pauses = 0;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Puts the changes back into the queue, and waits before the next attempt.
  ///
  /// @return whether all objects must be read again
  private boolean recordFailureAndPause(RuntimeException cause) {
    lock.lock();
    try {
      if (failure == null) {
        reloadAt = System.nanoTime() + RELOAD_NANOS;
        LOG.atWarn()
            .addKeyValue("resource", resource)
            .addKeyValue("cause", cause.getMessage())
            .log("cannot convert stored objects; retrying");
      }
      failure =
          cause instanceof ApiException apiException
              ? apiException
              : ApiErrors.internal("cannot convert the objects of " + resource, cause);
      failures++;
      current.forEach(this::put);
      current = List.of();
      changed.signalAll();
      pause();
      // If no other change waits, the store still has the same objects.
      boolean reload = !closed && waiting.size() > 1 && System.nanoTime() - reloadAt >= 0;
      if (reload) {
        reloadAt = System.nanoTime() + RELOAD_NANOS;
      }
      return reload;
    } finally {
      lock.unlock();
    }
  }

  private void pause() {
    long remaining =
        TimeUnit.MILLISECONDS.toNanos(
            Math.min(FIRST_PAUSE_MILLIS << Math.min(pauses, 10), LONGEST_PAUSE_MILLIS));
    try {
      while (!closed && !retryRequested && remaining > 0) {
        remaining = changed.awaitNanos(remaining);
      }
      if (remaining <= 0) {
        pauses++;
      }
    } catch (InterruptedException e) {
      // Only the runtime can interrupt this thread, when it shuts down.
      Thread.currentThread().interrupt();
      closed = true;
    }
  }

  /// Drops the changes that have not been converted.
  void close() {
    // Stores the applied revision: later calls return it.
    appliedRevision();
    lock.lock();
    try {
      closed = true;
      waiting.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
