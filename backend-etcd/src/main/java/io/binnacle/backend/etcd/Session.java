package io.binnacle.backend.etcd;

import io.binnacle.backend.etcd.client.EtcdClient;
import java.util.random.RandomGenerator;

/// The parts of a started store.
record Session(
    EtcdClient client,
    Keyspace keyspace,
    CompactedRevision compacted,
    StoreUsage usage,
    EtcdStore store,
    EtcdLeases leases,
    LeaderElection election) {

  EtcdHealth health() {
    return new EtcdHealth(client, election);
  }

  static Session of(
      EtcdClient client,
      Keyspace keyspace,
      ServerIdentity self,
      long quota,
      RandomGenerator random) {
    CompactedRevision compacted = new CompactedRevision(client, keyspace);
    StoreUsage usage = new StoreUsage(quota);
    return new Session(
        client,
        keyspace,
        compacted,
        usage,
        new EtcdStore(client, keyspace, compacted, usage),
        new EtcdLeases(client, keyspace, random),
        new LeaderElection(client, keyspace, self));
  }
}
