package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.Rpc;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.util.List;

/// Finds out what a prefix in etcd holds, and opens or creates the store there.
final class StorePrefix {
  private final EtcdClient client;
  private final KeyLayout layout;

  StorePrefix(EtcdClient client, KeyLayout layout) {
    this.client = client;
    this.layout = layout;
  }

  /// What a prefix can hold.
  sealed interface Contents {
    record Nothing() implements Contents {}

    record IncompleteRestore() implements Contents {}

    /// @param stored the store record
    record Existing(KeyValue stored) implements Contents {}
  }

  /// @throws SpiException if the prefix has keys of kube-apiserver, or keys that are not understood
  Contents inspect() throws SpiException {
    TxnResponse found =
        client.read(
            Rpc.TXN,
            TxnRequest.newBuilder()
                .addSuccess(Requests.get(layout.storeRecord()))
                .addSuccess(Requests.get(layout.restoreMarker()))
                .addSuccess(count(layout.kubeApiServerKeys()))
                .addSuccess(count(ByteString.copyFromUtf8(layout.root())))
                .build(),
            Deadline.usual());
    List<RangeResponse> ranges =
        found.getResponsesList().stream().map(ResponseOp::getResponseRange).toList();
    if (ranges.get(2).getCount() > 0) {
      throw SpiException.misconfigured(
          "the etcd prefix "
              + layout
              + " holds the data of kube-apiserver, which Binnacle cannot use in place; set another"
              + " --etcd-prefix, and to copy the cluster there, run \"etcdctl snapshot save\" and"
              + " \"binnacle import\"");
    }
    if (ranges.get(0).getCount() > 0) {
      return new Contents.Existing(ranges.get(0).getKvs(0));
    }
    if (ranges.get(1).getCount() > 0) {
      return new Contents.IncompleteRestore();
    }
    if (ranges.get(3).getCount() > 0) {
      throw SpiException.misconfigured(
          "etcd has keys below " + layout.root() + " but no store; set another --etcd-prefix");
    }
    return new Contents.Nothing();
  }

  private static RequestOp count(ByteString prefix) {
    return Requests.get(Requests.withPrefix(prefix).setCountOnly(true));
  }

  /// Opens the store, and creates it if the prefix is empty and the server is new.
  Keyspace open(ServerIdentity self, ServerDirectory directory) throws SpiException {
    while (true) {
      switch (inspect()) {
        case Contents.Existing(KeyValue stored) -> {
          Keyspace keyspace = load(stored);
          if (directory.storeId().filter(id -> !id.equals(keyspace.store().id())).isPresent()) {
            throw notTheSameStore("holds another store");
          }
          return keyspace;
        }
        case Contents.IncompleteRestore() ->
            throw SpiException.misconfigured(
                "a restore into the etcd prefix "
                    + layout
                    + " has not finished; run that command again");
        case Contents.Nothing() -> {
          if (directory.storeId().isPresent()) {
            throw notTheSameStore("is empty");
          }
          create(self);
        }
      }
    }
  }

  private SpiException notTheSameStore(String problem) {
    return SpiException.misconfigured(
        "the etcd prefix %s %s, but this server has used a store before; check --etcd-servers and --etcd-prefix, or start with a new --data-dir"
            .formatted(layout, problem));
  }

  /// @param stored the store record
  Keyspace load(KeyValue stored) throws StorageException {
    StoreRecord store = StoreRecord.decode(stored);
    return new Keyspace(
        layout,
        store,
        stored.getModRevision(),
        RestoredEntries.load(client, layout),
        store.leaseIds());
  }

  /// Does nothing if another server or a restore was faster.
  private void create(ServerIdentity self) throws StorageException {
    TxnRequest create =
        TxnRequest.newBuilder()
            .addCompare(Requests.modRevisionIs(layout.storeRecord(), 0))
            .addCompare(Requests.modRevisionIs(layout.restoreMarker(), 0))
            .addAllSuccess(activate(StoreRecord.create(StoreRecord.EMPTY_REVISION), self))
            .build();
    client.write(Rpc.TXN, create, Deadline.usual());
  }

  /// Returns the operations that turn the prefix into a store. They also register the first server,
  /// so that the store is still at its first revision when that server has started.
  List<RequestOp> activate(StoreRecord store, ServerIdentity self) {
    return List.of(
        Requests.put(layout.storeRecord(), store.encode()),
        LeaderElection.registration(layout, store, self));
  }
}
