package io.binnacle.backend.etcd;

import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.mvcc.LeaseTable;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.RangeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The store's leases, which are leases of etcd. etcd expires them, also while no server runs.
/// Thread-safe.
final class EtcdLeases implements Leases {
  private final EtcdClient client;
  private final KeyLayout layout;
  private final LeaseIds ids;
  private final RandomGenerator random;

  EtcdLeases(EtcdClient client, Keyspace keyspace, RandomGenerator random) {
    this.client = client;
    this.layout = keyspace.layout();
    this.ids = keyspace.leaseIds();
    this.random = random;
  }

  @Override
  public Lease grant(Duration ttl) throws StorageException {
    long id = random.nextLong(1, LeaseIds.MAX + 1);
    Duration granted = LeaseCalls.grant(client, ids.toEtcd(id), ttl, Deadline.usual());
    return new Lease(id, granted, granted);
  }

  @Override
  public Lease keepAlive(long id) throws StorageException {
    Duration ttl =
        LeaseCalls.keepAlive(client, ids.toEtcd(id), Deadline.usual())
            .orElseThrow(() -> LeaseTable.notFound(id));
    return new Lease(id, ttl, ttl);
  }

  @Override
  public void revoke(long id) throws StorageException {
    LeaseCalls.revoke(client, ids.toEtcd(id), Deadline.usual());
  }

  @Override
  public Lease timeToLive(long id) throws StorageException {
    return find(id).orElseThrow(() -> LeaseTable.notFound(id));
  }

  private Optional<Lease> find(long id) throws StorageException {
    return LeaseCalls.find(client, ids.toEtcd(id), Deadline.usual())
        .map(lease -> new Lease(id, lease.ttl(), lease.remaining()));
  }

  @Override
  public List<Lease> list() throws StorageException {
    RangeRequest barrier = RangeRequest.newBuilder().setKey(layout.storeRecord()).build();
    List<Lease> leases = new ArrayList<>();
    for (long etcdId : client.leaseIds(barrier, Deadline.usual())) {
      if (ids.owns(etcdId)) {
        find(ids.fromEtcd(etcdId)).ifPresent(leases::add);
      }
    }
    leases.sort(Comparator.comparingLong(Lease::id));
    return leases;
  }
}
