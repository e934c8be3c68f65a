package io.binnacle.backend.etcd;

import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.Rpc;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import java.time.Duration;
import java.util.Optional;

/// etcd's calls for leases, with etcd's lease IDs.
final class LeaseCalls {
  private LeaseCalls() {}

  /// Returns the TTL that etcd has granted: whole seconds, and at least etcd's minimum.
  static Duration grant(EtcdClient client, long id, Duration ttl, Deadline deadline)
      throws StorageException {
    long seconds = Math.max(1, ttl.toSeconds() + (ttl.toNanosPart() > 0 ? 1 : 0));
    LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build();
    return Duration.ofSeconds(client.write(Rpc.LEASE_GRANT, request, deadline).getTTL());
  }

  /// Returns the TTL; empty if the lease does not exist.
  static Optional<Duration> keepAlive(EtcdClient client, long id, Deadline deadline)
      throws StorageException {
    LeaseKeepAliveRequest request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
    long seconds = client.read(Rpc.LEASE_KEEP_ALIVE, request, deadline).getTTL();
    return seconds > 0 ? Optional.of(Duration.ofSeconds(seconds)) : Optional.empty();
  }

  static void revoke(EtcdClient client, long id, Deadline deadline) throws StorageException {
    LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
    client.write(Rpc.LEASE_REVOKE, request, deadline);
  }

  static Optional<Lease> find(EtcdClient client, long id, Deadline deadline)
      throws StorageException {
    LeaseTimeToLiveResponse lease =
        client.read(
            Rpc.LEASE_TIME_TO_LIVE,
            LeaseTimeToLiveRequest.newBuilder().setID(id).build(),
            deadline);
    long ttl = lease.getGrantedTTL();
    if (ttl <= 0) {
      return Optional.empty();
    }
    long remaining = Math.clamp(lease.getTTL(), 0, ttl);
    return Optional.of(new Lease(id, Duration.ofSeconds(ttl), Duration.ofSeconds(remaining)));
  }
}
