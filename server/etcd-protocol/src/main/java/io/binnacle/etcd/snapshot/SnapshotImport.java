package io.binnacle.etcd.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.etcd.auth.AuthState;
import io.binnacle.etcd.keyspace.KeySpaceState;
import io.binnacle.etcd.keyspace.LeaseRecord;
import io.binnacle.etcd.keyspace.StateCodec;
import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Makes the contents of a new store from those of etcd. Keys keep their revisions and versions;
/// leases begin their time anew, as after a restart of etcd. Confined to one thread.
public final class SnapshotImport {
  private final EtcdSnapshot etcd;
  private final UnaryOperator<Bytes> offload;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Long, Long> leaseMillis = new HashMap<>();

  private SnapshotImport(EtcdSnapshot etcd, UnaryOperator<Bytes> offload) {
    this.etcd = etcd;
    this.offload = offload;
  }

  /// @param etcd its keys become the clients'
  /// @param objects the API server's entries under their keys in the store, with etcd's leases
  /// @param offload moves a value out of the heap; those of `objects` stay where they are
  /// @throws SnapshotException naming a key that is too large for a store
  public static StoreState toStore(
      EtcdSnapshot etcd, List<Entry> objects, RandomGenerator random, UnaryOperator<Bytes> offload)
      throws SnapshotException {
    SnapshotImport conversion = new SnapshotImport(etcd, offload);
    conversion.addKeys(conversion.addObjects(objects));
    conversion.addAuth(random);
    conversion.entries.sort(Comparator.comparing(Entry::key));
    return new StoreState(etcd.revision(), conversion.entries, conversion.leaseMillis);
  }

  /// Objects get store leases of their own, which no client can revoke.
  ///
  /// @return the ids of their leases in etcd
  private Set<Long> addObjects(List<Entry> objects) throws SnapshotException {
    Map<Long, LeaseRecord> leases = new HashMap<>();
    for (Entry object : objects) {
      long lease =
          etcd.leases().containsKey(object.leaseId())
              ? leases.computeIfAbsent(object.leaseId(), this::newLease).storeLeaseId()
              : 0;
      add(new Change.Put(object.key(), object.value(), lease), object);
    }
    return leases.keySet();
  }

  private void addKeys(Set<Long> leasesOfObjects) throws SnapshotException {
    Set<Long> used = etcd.entries().stream().map(Entry::leaseId).collect(Collectors.toSet());
    Map<Long, LeaseRecord> leases = new HashMap<>();
    for (long id : new TreeSet<>(etcd.leases().keySet())) {
      if (used.contains(id) || !leasesOfObjects.contains(id)) {
        LeaseRecord lease = newLease(id);
        leases.put(id, lease);
        addNew(StoreKeys.put(lease));
      }
    }
    for (Entry entry : etcd.entries()) {
      // In etcd too a key stays whose lease is unknown.
      Optional<LeaseRecord> lease = Optional.ofNullable(leases.get(entry.leaseId()));
      add(offloaded(StoreKeys.put(entry.key(), entry.value(), lease)), entry);
    }
  }

  private LeaseRecord newLease(long id) {
    LeaseRecord lease =
        new LeaseRecord(id, etcd.leases().getOrDefault(id, 0L), leaseMillis.size() + 1L);
    leaseMillis.put(lease.storeLeaseId(), LeaseRecord.storeLeaseTime(lease.seconds()).toMillis());
    return lease;
  }

  private void addAuth(RandomGenerator random) throws SnapshotException {
    EtcdSnapshot.Auth auth = etcd.auth();
    if (!auth.isEnabled() && auth.users().isEmpty() && auth.roles().isEmpty()) {
      return;
    }
    SortedMap<String, User> users = new TreeMap<>();
    SortedMap<String, Role> roles = new TreeMap<>();
    try {
      for (Map.Entry<Bytes, Bytes> user : auth.users().entrySet()) {
        users.put(user.getKey().utf8(), User.parseFrom(user.getValue().unsafeArray()));
      }
      for (Map.Entry<Bytes, Bytes> role : auth.roles().entrySet()) {
        roles.put(role.getKey().utf8(), Role.parseFrom(role.getValue().unsafeArray()));
      }
      AuthState state = new AuthState(/* enabled= */ false, ByteString.EMPTY, users, roles);
      Bytes encoded = StateCodec.encode(auth.isEnabled() ? state.enable(random) : state);
      addNew(new Change.Put(StoreKeys.AUTH, encoded, 0));
    } catch (InvalidProtocolBufferException | EtcdException e) {
      throw SnapshotException.damaged("its users and roles cannot be used: " + e.getMessage());
    }
    // etcd counts from 1.
    KeySpaceState state =
        new KeySpaceState(
            0, Math.max(1, auth.revision() - 1), List.of(), /* locked= */ false, List.of());
    addNew(new Change.Put(StoreKeys.STATE, StateCodec.encode(state), 0));
  }

  private void addNew(Change.Put put) throws SnapshotException {
    add(offloaded(put), new Entry(put.key(), put.value(), etcd.revision(), etcd.revision(), 1, 0));
  }

  private Change.Put offloaded(Change.Put put) {
    return new Change.Put(put.key(), offload.apply(put.value()), put.leaseId());
  }

  /// @param original has the revisions
  private void add(Change.Put put, Entry original) throws SnapshotException {
    try {
      StorageLimits.check(new Commit(List.of(), List.of(put), Deadline.usual()));
    } catch (StorageException e) {
      String name = original.key().toString();
      throw SnapshotException.unsupported(
          "the key "
              + (name.length() > 100 ? name.substring(0, 100) + "..." : name)
              + " is too large for a store: "
              + e.getMessage());
    }
    entries.add(
        new Entry(
            put.key(),
            put.value(),
            original.createRevision(),
            original.modRevision(),
            original.version(),
            put.leaseId()));
  }
}
