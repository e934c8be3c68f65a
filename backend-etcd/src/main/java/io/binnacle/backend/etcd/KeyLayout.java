package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.RangeRequest;

/// Where the store's keys are in etcd. The store writes only below `PREFIX/binnacle/`. Immutable.
final class KeyLayout {
  private final String prefix;
  private final ByteString data;

  /// @param prefix as kube-apiserver's, it gets a leading slash and loses trailing ones
  KeyLayout(String prefix) {
    this.prefix = ("/" + prefix).replaceFirst("^/+", "/").replaceFirst("/+$", "");
    this.data = key("keys");
  }

  /// The start of all keys that the store writes.
  String root() {
    return prefix + "/binnacle/";
  }

  /// The [StoreRecord].
  ByteString storeRecord() {
    return key("store");
  }

  /// Exists while a restore is incomplete.
  ByteString restoreMarker() {
    return key("restoring");
  }

  /// The start of the keys with the [RestoredEntries].
  ByteString restoredEntries() {
    return key("restored/");
  }

  /// The start of the keys of the [LeaderElection].
  ByteString servers() {
    return key("servers/");
  }

  ByteString server(String name) {
    return key("servers/" + name);
  }

  /// The start of the keys that hold the store's entries.
  ByteString data() {
    return data;
  }

  /// The start of keys that every kube-apiserver with this prefix has written.
  ByteString kubeApiServerKeys() {
    return ByteString.copyFromUtf8(prefix + "/namespaces/");
  }

  private ByteString key(String name) {
    return ByteString.copyFromUtf8(root() + name);
  }

  ByteString toEtcd(Bytes key) {
    return data.concat(Requests.wrap(key));
  }

  Bytes fromEtcd(ByteString key) {
    return Bytes.wrap(key.substring(data.size()).toByteArray());
  }

  /// Returns a request for the entries in a range.
  RangeRequest.Builder range(KeyRange range) {
    if (range.isEmpty()) {
      // etcd rejects watches on an empty range. No entry has the empty key.
      return RangeRequest.newBuilder().setKey(data);
    }
    return RangeRequest.newBuilder()
        .setKey(toEtcd(range.start()))
        .setRangeEnd(range.end().map(this::toEtcd).orElseGet(() -> Requests.endOf(data)));
  }

  @Override
  public String toString() {
    return prefix.isEmpty() ? "/" : prefix;
  }
}
