package io.binnacle.backend.etcd;

import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.WatchStream;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One watch. If its etcd member fails, it continues on another one after the last revision that it
/// has delivered. Thread-safe.
final class EtcdSubscription implements Subscription {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdSubscription.class);

  /// etcd drops a progress request that it cannot serve at once, so the request is repeated.
  private static final Duration PROGRESS_RETRY = Duration.ofMillis(20);

  /// How often an idle watch checks the health of its member, and a broken one reconnects.
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

  private final EtcdClient client;
  private final Keyspace keyspace;
  private final CompactedRevision compacted;
  private final KeyRange range;
  private final WatchOptions options;
  private final ChangeListener listener;
  private final Semaphore wakeUps = new Semaphore(0);

  /// The newest revision at the start. The history up to it does not make a listener slow.
  private final long startRevision;

  /// The revision that a requested progress notification must reach; 0 if none is requested.
  private final AtomicLong progressRevision = new AtomicLong();

  private volatile boolean closed;

  /// The revision up to which the listener has all changes. Confined to the watch's thread, like
  /// the following fields.
  private long position;

  private long lastDelivered;
  private Deadline progressDue;

  EtcdSubscription(
      EtcdClient client,
      Keyspace keyspace,
      CompactedRevision compacted,
      KeyRange range,
      long after,
      WatchOptions options,
      ChangeListener listener) {
    this.client = client;
    this.keyspace = keyspace;
    this.compacted = compacted;
    this.range = range;
    this.options = options;
    this.listener = listener;
    this.startRevision = keyspace.fromEtcd(client.newestRevision());
    this.position = after;
    this.lastDelivered = after;
    this.progressDue = Deadline.after(options.progressInterval());
  }

  void start(Runnable onEnd) {
    Thread.ofVirtual()
        .name("etcd-store-watch")
        .start(
            () -> {
              Optional<StorageException> cause = run();
              onEnd.run();
              listener.ended(closed ? Optional.empty() : cause);
            });
  }

  void wake() {
    wakeUps.release();
  }

  @Override
  public void requestProgress() {
    progressRevision.accumulateAndGet(newest(), Math::max);
    wake();
  }

  @Override
  public void close() {
    closed = true;
    wake();
  }

  private long newest() {
    return keyspace.fromEtcd(client.newestRevision());
  }

  /// Returns why the watch has ended.
  private Optional<StorageException> run() {
    try {
      while (!closed) {
        try {
          follow();
        } catch (StorageException e) {
          if (e.reason() != Code.NO_LEADER && e.reason() != Code.TIMEOUT) {
            throw e;
          }
          LOG.atDebug().addKeyValue("cause", e.getMessage()).log("resuming a watch on etcd");
          deliverProgress();
          Thread.sleep(CHECK_INTERVAL);
        }
      }
      return Optional.empty();
    } catch (StorageException e) {
      return Optional.of(e);
    } catch (InterruptedException | RuntimeException e) {
      return Optional.of(new StorageException(Code.CLOSED, "the watch failed: " + e, e));
    }
  }

  /// Delivers the changes from one member, until that member fails or the watch is closed.
  private void follow() throws StorageException, InterruptedException {
    // etcd accepts a watch that starts at the compacted revision, but may omit its deletions.
    compacted.requireKept(position);
    try (WatchStream stream = client.watch(createRequest(), options.buffer(), this::wake)) {
      Deadline nextRequest = Deadline.after(Duration.ZERO);
      while (!closed) {
        wakeUps.drainPermits();
        client.requireOpen();
        Optional<WatchResponse> response = poll(stream);
        if (response.isPresent()) {
          deliver(response.get(), stream.waitingRevisions());
        }
        deliverProgress();
        boolean needsProgress = progressRevision.get() > position;
        if (needsProgress && nextRequest.passed()) {
          stream.requestProgress();
          nextRequest = Deadline.after(PROGRESS_RETRY);
        } else if (!needsProgress) {
          nextRequest = Deadline.after(Duration.ZERO);
        }
        if (response.isEmpty() && !closed) {
          Duration pause = needsProgress ? PROGRESS_RETRY : CHECK_INTERVAL;
          long nanos = Math.min(pause.toNanos(), progressDue.remaining().toNanos());
          wakeUps.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        }
      }
    }
  }

  private WatchCreateRequest createRequest() {
    RangeRequest.Builder keys = keyspace.layout().range(range);
    return WatchCreateRequest.newBuilder()
        .setKey(keys.getKey())
        .setRangeEnd(keys.getRangeEnd())
        .setStartRevision(keyspace.toEtcd(position) + 1)
        .setPrevKv(options.previous())
        .build();
  }

  private Optional<WatchResponse> poll(WatchStream stream) throws StorageException {
    try {
      return stream.poll();
    } catch (StorageException e) {
      throw e.reason() == Code.COMPACTED ? compacted.failure(position) : e;
    }
  }

  /// @param waiting the number of revisions in later responses
  private void deliver(WatchResponse response, int waiting) throws StorageException {
    if (response.getEventsCount() == 0) {
      position = Math.max(position, keyspace.fromEtcd(response.getHeader().getRevision()));
      return;
    }
    // etcd never splits a revision across responses unless the client allows fragments.
    SortedMap<Long, List<Event>> revisions = new TreeMap<>();
    for (io.etcd.jetcd.api.Event event : response.getEventsList()) {
      long revision = keyspace.fromEtcd(event.getKv().getModRevision());
      revisions.computeIfAbsent(revision, _ -> new ArrayList<>()).add(translate(event));
    }
    int remaining = waiting + revisions.size();
    for (Map.Entry<Long, List<Event>> revision : revisions.entrySet()) {
      if (revision.getKey() > startRevision && remaining > options.buffer()) {
        throw new StorageException(
            Code.SLOW_CONSUMER,
            "the watch fell more than " + options.buffer() + " batches behind",
            lastDelivered);
      }
      remaining--;
      position = revision.getKey();
      send(new ChangeBatch(position, revision.getValue()));
    }
  }

  private Event translate(io.etcd.jetcd.api.Event event) throws StorageException {
    KeyValue stored = event.getKv();
    // etcd looks up the previous entry when it sends the event, and omits a compacted one.
    if (options.previous() && stored.getVersion() != 1 && !event.hasPrevKv()) {
      throw compacted.failure(position);
    }
    Optional<Entry> previous =
        event.hasPrevKv() ? Optional.of(keyspace.entry(event.getPrevKv())) : Optional.empty();
    return event.getType() == io.etcd.jetcd.api.Event.EventType.DELETE
        ? new Event.Deleted(keyspace.layout().fromEtcd(stored.getKey()), previous)
        : new Event.Put(keyspace.entry(stored), previous);
  }

  private void deliverProgress() {
    boolean isDue = progressDue.passed();
    if (isDue) {
      progressDue = Deadline.after(options.progressInterval());
      // This keeps the position of an idle watch ahead of compactions.
      progressRevision.accumulateAndGet(newest(), Math::max);
    }
    if (position > newest()) {
      // The watch starts at a future revision.
      return;
    }
    long requested = progressRevision.get();
    boolean isReached = requested > 0 && requested <= position;
    if (isReached) {
      progressRevision.compareAndSet(requested, 0);
    }
    if (isReached || isDue) {
      send(new ChangeBatch(position, List.of()));
    }
  }

  private void send(ChangeBatch batch) {
    if (!closed) {
      lastDelivered = batch.revision();
      listener.changed(batch);
      progressDue = Deadline.after(options.progressInterval());
    }
  }
}
