package io.binnacle.etcd.kv;

import com.google.protobuf.Message;
import io.binnacle.etcd.auth.Permissions;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.LeaseRecord;
import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.etcd.keyspace.View;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.Messages;
import io.binnacle.etcd.message.NewerFields;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.etcd.watch.ChangeDispatcher;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.ResponseHeader;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leases of the clients. Whoever may write all keys of a lease may use, renew and revoke it.
/// Thread-safe.
public final class ClientLeases {
  private static final Logger LOG = LoggerFactory.getLogger(ClientLeases.class);
  private static final long MAX_SECONDS = 9_000_000_000L;

  /// About what the record of a lease takes in the store.
  private static final int RECORD_BYTES = 64;

  private final KeySpace keySpace;
  private final StorageBackend storage;
  private final ChangeDispatcher changes;
  private final Alarms alarms;
  private final ResponseHeaders headers;
  private final RandomGenerator random;

  public ClientLeases(
      KeySpace keySpace,
      StorageBackend storage,
      ChangeDispatcher changes,
      Alarms alarms,
      ResponseHeaders headers,
      RandomGenerator random) {
    this.keySpace = keySpace;
    this.storage = storage;
    this.changes = changes;
    this.alarms = alarms;
    this.headers = headers;
    this.random = random;
  }

  public LeaseGrantResponse grant(ClientIdentity caller, LeaseGrantRequest request)
      throws EtcdException, StorageException {
    if (request.getTTL() > MAX_SECONDS) {
      throw EtcdError.LEASE_TTL_TOO_LARGE.exception();
    }
    keySpace.readLocalFirst(
        caller,
        view -> {
          Alarms.requireSpace(view);
          return view.forUser();
        });
    return alarms.withinQuota(caller, RECORD_BYTES, View::forUser, () -> create(request));
  }

  private LeaseGrantResponse create(LeaseGrantRequest request)
      throws EtcdException, StorageException {
    long id = request.getID() == 0 ? random.nextLong(1, Long.MAX_VALUE) : request.getID();
    LeaseRecord lease = LeaseRecord.grant(storage.leases(), id, Math.max(1, request.getTTL()));
    CommitResult result =
        storage
            .store()
            .commit(Commit.of(Condition.absent(StoreKeys.lease(id)), StoreKeys.put(lease)));
    if (result instanceof CommitResult.Conflict) {
      discard(lease);
      throw EtcdError.LEASE_EXISTS.exception();
    }
    return LeaseGrantResponse.newBuilder()
        .setHeader(headers.at(result.revision()))
        .setID(id)
        .setTTL(lease.seconds())
        .build();
  }

  private void discard(LeaseRecord unused) {
    try {
      storage.leases().revoke(unused.storeLeaseId());
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("cannot revoke an unused store lease; it will expire");
    }
  }

  public LeaseRevokeResponse revoke(ClientIdentity caller, long id)
      throws EtcdException, StorageException {
    LeaseRecord lease = keySpace.read(caller, Consistency.LINEARIZABLE, view -> writable(view, id));
    storage.leases().revoke(lease.storeLeaseId());
    return LeaseRevokeResponse.newBuilder().setHeader(header()).build();
  }

  /// Renews a lease. The response for one that does not exist has the time to live 0.
  public LeaseKeepAliveResponse keepAlive(ClientIdentity caller, long id)
      throws EtcdException, StorageException {
    LeaseKeepAliveResponse.Builder response = LeaseKeepAliveResponse.newBuilder().setID(id);
    // A client gives up a lease that it is told has ended, so a stale read must not say that.
    for (Consistency consistency : List.of(Consistency.LOCAL, Consistency.LINEARIZABLE)) {
      try {
        LeaseRecord lease = keySpace.read(caller, consistency, view -> writable(view, id));
        storage.leases().keepAlive(lease.storeLeaseId());
        response.setTTL(lease.seconds());
        break;
      } catch (EtcdException e) {
        if (consistency == Consistency.LINEARIZABLE && !EtcdError.LEASE_NOT_FOUND.matches(e)) {
          throw e;
        }
      } catch (StorageException e) {
        rethrowUnlessEnded(e);
      }
    }
    return response.setHeader(header()).build();
  }

  /// Tells what is left of a lease: -1 of one that does not exist.
  public LeaseTimeToLiveResponse timeToLive(ClientIdentity caller, LeaseTimeToLiveRequest request)
      throws EtcdException, StorageException {
    return keySpace.read(caller, Consistency.LINEARIZABLE, view -> describe(view, request));
  }

  private LeaseTimeToLiveResponse describe(View view, LeaseTimeToLiveRequest request)
      throws EtcdException, StorageException {
    Permissions permissions = view.permissions();
    LeaseTimeToLiveResponse.Builder response =
        LeaseTimeToLiveResponse.newBuilder()
            .setHeader(headers.at(view.revision()))
            .setID(request.getID())
            .setTTL(-1);
    Optional<LeaseRecord> lease = view.keys().lease(request.getID());
    if (lease.isEmpty()) {
      return response.build();
    }
    try {
      Lease storeLease = storage.leases().timeToLive(lease.get().storeLeaseId());
      response
          .setTTL(lease.get().remainingSeconds(storeLease))
          .setGrantedTTL(lease.get().seconds());
    } catch (StorageException e) {
      rethrowUnlessEnded(e);
      return response.build();
    }
    for (Bytes key : request.getKeys() ? keysOf(view, lease.get()) : List.<Bytes>of()) {
      permissions.requireRead(KeyRange.single(key));
      response.addKeys(Messages.byteString(key));
    }
    return response.build();
  }

  public Message list(ClientIdentity caller) throws EtcdException, StorageException {
    return keySpace.read(
        caller,
        Consistency.LINEARIZABLE,
        view -> {
          List<Long> ids = view.keys().leases().stream().map(LeaseRecord::id).toList();
          for (long id : ids) {
            requireWriteOfKeys(view, id);
          }
          return NewerFields.leaseLeasesResponse(headers.at(view.revision()), ids);
        });
  }

  /// Requires that the caller may write every key of a lease.
  ///
  /// @param id 0 for no lease
  void requireWriteOfKeys(View view, long id) throws EtcdException, StorageException {
    Permissions permissions = view.permissions();
    if (id == 0 || permissions.isAdmin()) {
      return;
    }
    Optional<LeaseRecord> lease = view.keys().lease(id);
    for (Bytes key : lease.isPresent() ? keysOf(view, lease.get()) : List.<Bytes>of()) {
      permissions.requireWrite(KeyRange.single(key));
    }
  }

  private LeaseRecord writable(View view, long id) throws EtcdException, StorageException {
    requireWriteOfKeys(view, id);
    return view.keys().lease(id).orElseThrow(EtcdError.LEASE_NOT_FOUND::exception);
  }

  private List<Bytes> keysOf(View view, LeaseRecord lease) throws EtcdException {
    changes.await(view.revision());
    List<KeyRange> deleted = view.state().deletedRanges();
    return changes.usage().keysOf(lease.storeLeaseId()).stream()
        .filter(key -> deleted.stream().noneMatch(range -> range.contains(key)))
        .toList();
  }

  private static void rethrowUnlessEnded(StorageException failure) throws StorageException {
    if (failure.reason() != StorageException.Code.LEASE_NOT_FOUND) {
      throw failure;
    }
  }

  private ResponseHeader header() throws StorageException {
    return headers.at(storage.store().revision(Consistency.LOCAL));
  }
}
