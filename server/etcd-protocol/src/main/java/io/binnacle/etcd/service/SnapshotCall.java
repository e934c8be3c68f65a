package io.binnacle.etcd.service;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.etcd.keyspace.View;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.NewerFields;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.etcd.snapshot.EtcdSnapshot;
import io.binnacle.etcd.snapshot.SnapshotExport;
import io.binnacle.etcd.snapshot.SnapshotWriter;
import io.binnacle.etcd.snapshot.StoreState;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.SnapshotResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;

/// The call `Snapshot` of the service `Maintenance`.
///
/// It holds on to the entries of one revision, so that no compaction ends a slow download. It
/// shares their values with the store, except those of keys with a lease that are in the heap. The
/// file is made as the client takes it. Objects are as they are stored for every caller: a backup
/// must not have Secrets in plain text by accident.
final class SnapshotCall {
  private static final int MAX_DOWNLOADS = 2;

  /// As etcd.
  private static final int PART_BYTES = 32 << 10;

  private final KeySpace keySpace;
  private final StorageBackend storage;
  private final ResponseHeaders headers;
  private final Semaphore downloads;

  /// @param downloads has a permit for each snapshot that may be held at a time
  SnapshotCall(
      KeySpace keySpace, StorageBackend storage, ResponseHeaders headers, Semaphore downloads) {
    this.keySpace = keySpace;
    this.storage = storage;
    this.headers = headers;
    this.downloads = downloads;
  }

  /// Sends a response; waits while the client takes none.
  @FunctionalInterface
  interface Sender {
    void send(SnapshotResponse response) throws EtcdException;
  }

  SnapshotCall(KeySpace keySpace, StorageBackend storage, ResponseHeaders headers) {
    this(keySpace, storage, headers, new Semaphore(MAX_DOWNLOADS));
  }

  void run(ClientIdentity caller, Sender sender) throws EtcdException, StorageException {
    if (!downloads.tryAcquire()) {
      throw EtcdError.TOO_MANY_REQUESTS.exception();
    }
    try {
      send(caller, sender);
    } finally {
      downloads.release();
    }
  }

  private void send(ClientIdentity caller, Sender sender) throws EtcdException, StorageException {
    // As etcd, a member that has lost its quorum answers too: then its data is needed most.
    Consistency consistency =
        storage.health().leader() ? Consistency.LINEARIZABLE : Consistency.LOCAL;
    EtcdSnapshot state = keySpace.read(caller, consistency, this::state);
    SnapshotWriter writer = new SnapshotWriter(state);
    SnapshotResponse prototype =
        NewerFields.withVersion(SnapshotResponse.newBuilder(), SnapshotWriter.STORAGE_VERSION)
            .setHeader(headers.at(state.revision()))
            .build();
    try {
      writer.writeTo(new Responses(prototype, writer.size(), sender));
    } catch (IOException e) {
      if (e.getCause() instanceof EtcdException ended) {
        throw ended;
      }
      throw new UncheckedIOException(e);
    }
  }

  private EtcdSnapshot state(View view) throws EtcdException, StorageException {
    // A backup job with another certificate must fail, and not save a file without the objects.
    view.forOperator();
    List<Entry> objects = keySpace.sharesStore() ? list(StoreKeys.OBJECTS, view) : List.of();
    return SnapshotExport.fromStore(
        new StoreState(view.revision(), list(StoreKeys.ROOT, view), leaseMillis(objects)), objects);
  }

  /// Leaves out a lease that has ended meanwhile, and all without a leader, who alone knows them.
  /// Their Events expire right after a restore.
  private Map<Long, Long> leaseMillis(List<Entry> objects) throws StorageException {
    Map<Long, Long> millis = new HashMap<>();
    for (long id : objects.stream().mapToLong(Entry::leaseId).distinct().toArray()) {
      try {
        if (id != 0 && storage.health().leader()) {
          millis.put(id, storage.leases().timeToLive(id).ttl().toMillis());
        }
      } catch (StorageException e) {
        if (e.reason() != StorageException.Code.LEASE_NOT_FOUND) {
          throw e;
        }
      }
    }
    return millis;
  }

  private List<Entry> list(KeyRange range, View view) throws StorageException {
    ReadOptions options =
        new ReadOptions(Consistency.LOCAL, OptionalLong.of(view.revision()), Deadline.usual());
    return storage
        .store()
        .list(range, new ListOptions(options, 0, /* keysOnly= */ false))
        .entries();
  }

  /// Cuts a file of a known size into responses.
  private static final class Responses extends OutputStream {
    private final ByteBuffer part = ByteBuffer.allocate(PART_BYTES);
    private final SnapshotResponse prototype;
    private final Sender sender;
    private long remaining;

    Responses(SnapshotResponse prototype, long size, Sender sender) {
      this.prototype = prototype;
      this.remaining = size;
      this.sender = sender;
    }

    @Override
    public void write(int next) throws IOException {
      write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
      for (int done = 0; done < count; ) {
        int length = Math.min(count - done, part.remaining());
        part.put(bytes, from + done, length);
        done += length;
        remaining -= length;
        if (!part.hasRemaining() || remaining == 0) {
          sendPart();
        }
      }
    }

    private void sendPart() throws IOException {
      ByteString blob = ByteString.copyFrom(part.flip());
      part.clear();
      try {
        sender.send(prototype.toBuilder().setRemainingBytes(remaining).setBlob(blob).build());
      } catch (EtcdException ended) {
        throw new IOException(ended);
      }
    }
  }
}
