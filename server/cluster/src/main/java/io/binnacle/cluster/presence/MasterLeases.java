package io.binnacle.cluster.presence;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.registry.StorageErrors;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.kernel.registry.StoreListOptions;
import io.binnacle.kernel.registry.StoreTimeouts;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Registers the running API servers in the store: each has a key with a store lease, under the
/// prefix that kube-apiserver uses. Failures are [io.binnacle.apimachinery.error.ApiException]s.
/// Confined to one thread.
public final class MasterLeases {
  private static final String PREFIX = StorageKeys.ROOT + "masterleases/";

  /// Upstream's value: one and a half times the interval between renewals.
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(15);

  private final StorageBackend backend;
  private final Server self;
  private long lease;

  /// The endpoint of a server.
  ///
  /// @param address its IP address
  /// @param port its port
  public record Server(String address, int port) {}

  /// @param self this server
  public MasterLeases(StorageBackend backend, Server self) {
    this.backend = backend;
    this.self = self;
  }

  /// Writes this server's key, or renews its lease.
  public void renew() {
    try {
      if (lease == 0 || !renewLease() || !readServers().contains(self)) {
        lease = backend.leases().grant(TIME_TO_LIVE).id();
        backend
            .store()
            .commit(
                new Commit(
                    List.of(),
                    List.of(new Change.Put(key(), Bytes.wrap(JsonWriter.write(value())), lease)),
                    StoreTimeouts.forCommit(Deadline.usual())));
      }
    } catch (StorageException e) {
      throw StorageErrors.translateCommit(e);
    }
  }

  private boolean renewLease() throws StorageException {
    try {
      backend.leases().keepAlive(lease);
      return true;
    } catch (StorageException e) {
      if (e.reason() == StorageException.Code.LEASE_NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  /// Removes this server's key. Without a quorum the key stays until its lease expires.
  public void revoke() {
    long ownLease = lease;
    lease = 0;
    if (ownLease == 0) {
      return;
    }
    try {
      backend.leases().revoke(ownLease);
    } catch (StorageException e) {
      if (e.reason() != StorageException.Code.LEASE_NOT_FOUND) {
        throw StorageErrors.translateCommit(e);
      }
    }
  }

  /// The servers whose lease has not expired.
  public List<Server> liveServers() {
    try {
      return readServers();
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  private List<Server> readServers() throws StorageException {
    ReadOptions newest =
        new ReadOptions(
            Consistency.LINEARIZABLE,
            OptionalLong.empty(),
            StoreTimeouts.forRead(Deadline.usual()));
    List<Server> servers = new ArrayList<>();
    for (Entry entry :
        backend
            .store()
            .list(KeyRange.prefix(Bytes.utf8(PREFIX)), StoreListOptions.wholeRange(newest))
            .entries()) {
      ObjectValue endpoints = JsonReader.readStored(entry.value().unsafeArray());
      endpoints.objects("subsets").forEach(subset -> servers.add(server(subset)));
    }
    return servers;
  }

  private static Server server(ObjectValue subset) {
    ObjectValue address = first(subset, "addresses");
    ObjectValue port = first(subset, "ports");
    return new Server(address.text("ip").orElse(""), port.integer("port").orElse(0L).intValue());
  }

  private static ObjectValue first(ObjectValue subset, String member) {
    return subset.objects(member).stream().findFirst().orElse(ObjectValue.empty());
  }

  /// Upstream's key has only the address, since all servers of a cluster have the same port there.
  /// Here several servers may run on one machine.
  private Bytes key() {
    return Bytes.utf8(PREFIX + self.address() + ":" + self.port());
  }

  private ObjectValue value() {
    ObjectValue subset =
        ObjectValue.builder()
            .put("addresses", ListValue.of(ObjectValue.of("ip", Value.of(self.address()))))
            .put("ports", ListValue.of(ObjectValue.builder().put("port", self.port()).build()))
            .build();
    return ObjectValue.builder()
        .put("kind", "Endpoints")
        .put("apiVersion", "v1")
        .put("subsets", ListValue.of(subset))
        .build();
  }
}
