package io.binnacle.etcd.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.KeyValue;
import java.util.List;
import java.util.Optional;

/// Converts between the types of the storage SPI and those of etcd's messages.
public final class Messages {
  private Messages() {}

  public static Bytes bytes(ByteString bytes) {
    return Bytes.wrap(bytes.toByteArray());
  }

  /// Shares the bytes, which nobody changes.
  public static ByteString byteString(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.unsafeArray());
  }

  /// Returns the keys that `key` and `range_end` of a request mean: the key alone without an end,
  /// and all keys from it on if the end is a zero byte.
  public static KeyRange range(ByteString key, ByteString rangeEnd) {
    if (rangeEnd.isEmpty()) {
      return KeyRange.single(bytes(key));
    }
    boolean isOpen = rangeEnd.size() == 1 && rangeEnd.byteAt(0) == 0;
    return new KeyRange(bytes(key), isOpen ? Optional.empty() : Optional.of(bytes(rangeEnd)));
  }

  public static KeyValue keyValue(Entry entry) {
    return KeyValue.newBuilder()
        .setKey(byteString(entry.key()))
        .setValue(byteString(entry.value()))
        .setCreateRevision(entry.createRevision())
        .setModRevision(entry.modRevision())
        .setVersion(entry.version())
        .setLease(entry.leaseId())
        .build();
  }

  /// Returns a field that is a number; 0 if it is missing.
  public static long number(UnknownFieldSet fields, int field) {
    List<Long> values = fields.getField(field).getVarintList();
    return values.isEmpty() ? 0 : values.getLast();
  }
}
