package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.Rpc;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The revisions and versions that restored entries had in the backup. etcd cannot set them, so a
/// restore writes them to a separate key with each batch of entries. Immutable.
final class RestoredEntries {
  private static final int BATCHES_PER_PAGE = 100;
  private static final int FIXED_BYTES = Integer.BYTES + 3 * Long.BYTES;

  private final Map<Bytes, Original> originals;

  /// @param etcdRevision the revision at which the restore wrote the entry
  record Original(long createRevision, long modRevision, long version, long etcdRevision) {}

  private RestoredEntries(Map<Bytes, Original> originals) {
    this.originals = originals;
  }

  static ByteString encode(List<Entry> batch) {
    ByteBuffer out =
        ByteBuffer.allocate(
            batch.stream().mapToInt(entry -> entry.key().length() + FIXED_BYTES).sum());
    for (Entry entry : batch) {
      out.putInt(entry.key().length()).put(entry.key().unsafeArray());
      out.putLong(entry.createRevision()).putLong(entry.modRevision()).putLong(entry.version());
    }
    return ByteString.copyFrom(out.flip());
  }

  static RestoredEntries load(EtcdClient client, KeyLayout layout) throws StorageException {
    Map<Bytes, Original> originals = new HashMap<>();
    RangeRequest.Builder request =
        Requests.withPrefix(layout.restoredEntries()).setLimit(BATCHES_PER_PAGE);
    while (true) {
      RangeResponse page = client.read(Rpc.RANGE, request.build(), Deadline.usual());
      for (KeyValue batch : page.getKvsList()) {
        decode(batch, originals);
      }
      if (!page.getMore()) {
        return new RestoredEntries(originals);
      }
      request.setKey(page.getKvsList().getLast().getKey().concat(ByteString.copyFromUtf8("\0")));
    }
  }

  private static void decode(KeyValue batch, Map<Bytes, Original> originals)
      throws StorageException {
    ByteBuffer in = batch.getValue().asReadOnlyByteBuffer();
    while (in.hasRemaining()) {
      int length = in.remaining() < FIXED_BYTES ? -1 : in.getInt();
      if (length < 0 || length > in.remaining() - 3 * Long.BYTES) {
        throw new StorageException(
            Code.CORRUPT,
            "the etcd key " + batch.getKey().toStringUtf8() + " is damaged; restore a backup");
      }
      byte[] key = new byte[length];
      in.get(key);
      originals.put(
          Bytes.wrap(key),
          new Original(in.getLong(), in.getLong(), in.getLong(), batch.getModRevision()));
    }
  }

  Optional<Original> find(Bytes key) {
    return Optional.ofNullable(originals.get(key));
  }
}
