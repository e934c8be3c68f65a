package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.etcd.jetcd.api.KeyValue;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The key that makes a prefix a store. It is written once, when the store is created or restored.
///
/// @param id the permanent ID of the store
/// @param firstRevision the store's revision at the write of this record
record StoreRecord(String id, long firstRevision) {
  /// The revision of an empty store.
  static final long EMPTY_REVISION = 1;

  private static final Pattern FORMAT =
      Pattern.compile("format=1 id=([0-9a-f-]{36}) revision=(\\d{1,18})");

  static StoreRecord create(long firstRevision) {
    return new StoreRecord(UUID.randomUUID().toString(), firstRevision);
  }

  static StoreRecord decode(KeyValue stored) throws StorageException {
    Matcher fields = FORMAT.matcher(stored.getValue().toStringUtf8());
    if (!fields.matches()) {
      throw new StorageException(
          Code.CORRUPT,
          "the etcd key "
              + stored.getKey().toStringUtf8()
              + " has an unknown format; if a newer release wrote it, run that release");
    }
    return new StoreRecord(fields.group(1), Long.parseLong(fields.group(2)));
  }

  ByteString encode() {
    return ByteString.copyFromUtf8("format=1 id=" + id + " revision=" + firstRevision);
  }

  LeaseIds leaseIds() {
    return LeaseIds.of(id);
  }
}
