package io.binnacle.etcd.watch;

import io.binnacle.etcd.keyspace.ApiObjects;
import io.binnacle.etcd.keyspace.ObjectAccess;
import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.etcd.message.Messages;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.KeyValue;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The change of one key as clients see it. All watches share it and its messages. Thread-safe.
final class WatchEvent {
  private final Bytes key;
  private final long revision;
  private final Event stored;
  private final Optional<ApiObjects> objects;

  /// By whether they have the previous value and are decoded.
  private final io.etcd.jetcd.api.@Nullable Event[] messages = new io.etcd.jetcd.api.Event[4];

  /// @param objects present if the key is that of an object of the API server
  WatchEvent(Event stored, long revision, Optional<ApiObjects> objects) {
    this.key = objects.isPresent() ? stored.key() : StoreKeys.clientKey(stored.key());
    this.revision = revision;
    this.stored = stored;
    this.objects = objects;
  }

  Bytes key() {
    return key;
  }

  boolean isDeletion() {
    return stored instanceof Event.Deleted;
  }

  boolean isOfObject() {
    return objects.isPresent();
  }

  /// About how many bytes it keeps in memory, and takes in a response.
  int size() {
    int overhead = 64;
    return overhead
        + key.length()
        + (stored instanceof Event.Put put ? put.entry().value().length() : 0)
        + stored.previous().map(previous -> previous.value().length()).orElse(0);
  }

  static long size(List<WatchEvent> events) {
    long size = 0;
    for (WatchEvent event : events) {
      size += event.size();
    }
    return size;
  }

  synchronized io.etcd.jetcd.api.Event message(boolean withPrevious, ObjectAccess access) {
    boolean decoded = isOfObject() && access == ObjectAccess.DECODED;
    int index = (withPrevious ? 1 : 0) + (decoded ? 2 : 0);
    var known = messages[index];
    if (known != null) {
      return known;
    }
    var message = io.etcd.jetcd.api.Event.newBuilder();
    switch (stored) {
      case Event.Put put -> message.setKv(keyValue(put.entry(), decoded));
      case Event.Deleted _ ->
          message
              .setType(io.etcd.jetcd.api.Event.EventType.DELETE)
              .setKv(
                  KeyValue.newBuilder().setKey(Messages.byteString(key)).setModRevision(revision));
    }
    if (withPrevious) {
      stored.previous().ifPresent(previous -> message.setPrevKv(keyValue(previous, decoded)));
    }
    var built = message.build();
    messages[index] = built;
    return built;
  }

  private KeyValue keyValue(Entry entry, boolean decoded) {
    if (objects.isEmpty()) {
      return Messages.keyValue(StoreKeys.clientEntry(entry));
    }
    return Messages.keyValue(decoded ? objects.get().decode(entry) : entry);
  }
}
