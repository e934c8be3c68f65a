package io.binnacle.backend.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.Rpc;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Elects the leader: the running server whose key was written first. Thread-safe, but only one
/// thread at a time may call [#renew].
///
/// A server's key names a lease that exists while the server runs. The key is not attached to the
/// lease, so stopping a server or restarting the only one takes no revision.
final class LeaderElection {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

  /// How long the others wait for a leader that has failed.
  private static final Duration TTL = Duration.ofSeconds(5);

  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(1);
  private static final int MAX_DELETED_KEYS = 100;

  /// Before 3.5.28 and 3.6.9, a member that was paused can answer a linearizable read from its old
  /// state. Each read goes to the next member.
  private static final int READS_TO_CONFIRM_LOSS = 3;

  private final EtcdClient client;
  private final Keyspace keyspace;
  private final KeyLayout layout;
  private final ServerIdentity self;
  private final long leaseId;

  private volatile Renewal renewal = Renewal.none();
  private volatile String failure = "etcd does not respond";

  /// @param servers the names of the running servers, the leader first
  /// @param expiry counted from before the request, so that a leader that is cut off or paused
  ///   steps down before etcd expires its lease
  private record Renewal(List<String> servers, Deadline expiry) {
    static Renewal none() {
      return new Renewal(List.of(), Deadline.after(Duration.ZERO));
    }
  }

  /// The key of a server.
  private record Registration(String name, long leaseId, long modRevision, boolean isRunning) {}

  LeaderElection(EtcdClient client, Keyspace keyspace, ServerIdentity self) {
    this.client = client;
    this.keyspace = keyspace;
    this.layout = keyspace.layout();
    this.self = self;
    this.leaseId = self.leaseId(keyspace.store());
  }

  /// Returns the operation that puts a server at the end of the queue.
  static RequestOp registration(KeyLayout layout, StoreRecord store, ServerIdentity server) {
    return Requests.put(
        layout.server(server.name()),
        ByteString.copyFromUtf8(Long.toHexString(server.leaseId(store))));
  }

  /// Renews this server's lease and reads the queue. Joins the queue if necessary.
  ///
  /// @throws StorageException `MEMBER` if another running server has this name; `CORRUPT` if etcd
  ///   has lost data of the store; `NO_SPACE` if etcd is too full to let this server join
  void renew() throws StorageException {
    Optional<String> before = leadership().leader();
    try {
      while (!tryRenew()) {
        LOG.atDebug().log("joined the queue of servers");
      }
    } catch (StorageException e) {
      failure = String.valueOf(e.getMessage());
      throw e;
    }
    failure = "etcd does not respond";
    Optional<String> leader = leadership().leader();
    if (leader.isPresent() && !leader.equals(before)) {
      LOG.atInfo().addKeyValue("leader", leader.get()).log("the store has a leader");
    }
  }

  private boolean tryRenew() throws StorageException {
    Deadline expiry = Deadline.after(TTL);
    boolean hasLease = LeaseCalls.keepAlive(client, leaseId, expiry).isPresent();
    List<Registration> queue = readQueue(expiry);
    if (hasLease && queue.stream().anyMatch(server -> server.leaseId() == leaseId)) {
      renewal = new Renewal(running(queue).toList(), expiry);
      return true;
    }
    requireFreeName(queue);
    if (client.hasSpaceAlarm()) {
      followWithoutLease(queue, expiry);
      throw new StorageException(Code.NO_SPACE, "etcd grants no lease during its NOSPACE alarm");
    }
    if (register(queue) && !hasLease) {
      LeaseCalls.grant(client, leaseId, TTL, Deadline.usual());
    }
    return false;
  }

  private static Stream<String> running(List<Registration> queue) {
    return queue.stream().filter(Registration::isRunning).map(Registration::name);
  }

  /// Follows the leader, if another server still has its lease.
  private void followWithoutLease(List<Registration> queue, Deadline expiry) {
    List<String> others = running(queue).filter(name -> !name.equals(self.name())).toList();
    renewal =
        others.isEmpty()
            ? Renewal.none()
            : new Renewal(Stream.concat(others.stream(), Stream.of(self.name())).toList(), expiry);
  }

  private void requireFreeName(List<Registration> queue) throws StorageException {
    for (Registration server : queue) {
      if (server.name().equals(self.name()) && server.leaseId() != leaseId && server.isRunning()) {
        throw new StorageException(
            Code.MEMBER,
            "another server \"%s\" uses the etcd prefix %s; choose another --name"
                .formatted(self.name(), layout));
      }
    }
  }

  /// Puts this server behind those that are running; returns false if another one interfered.
  private boolean register(List<Registration> queue) throws StorageException {
    Optional<Registration> existing =
        queue.stream().filter(server -> server.name().equals(self.name())).findAny();
    boolean isOwn = existing.filter(server -> server.leaseId() == leaseId).isPresent();
    if (isOwn && queue.stream().noneMatch(Registration::isRunning)) {
      return true;
    }
    TxnRequest.Builder txn =
        TxnRequest.newBuilder()
            .addCompare(Requests.modRevisionIs(layout.storeRecord(), keyspace.base()))
            .addCompare(
                Requests.modRevisionIs(
                    layout.server(self.name()), existing.map(Registration::modRevision).orElse(0L)))
            .addSuccess(registration(layout, keyspace.store(), self));
    // If one of these servers is just starting, it finds its key missing and registers again.
    queue.stream()
        .filter(server -> !server.isRunning() && !server.name().equals(self.name()))
        .limit(MAX_DELETED_KEYS)
        .forEach(server -> txn.addSuccess(Requests.delete(layout.server(server.name()))));
    return client.write(Rpc.TXN, txn.build(), Deadline.usual()).getSucceeded();
  }

  @FunctionalInterface
  interface Read<T> {
    T run() throws StorageException;
  }

  /// Repeats a read that finds data missing, so that one stale response does not stop the server.
  static <T> T confirmingLoss(Read<T> read) throws StorageException {
    for (int reads = 1; ; reads++) {
      try {
        return read.run();
      } catch (StorageException e) {
        if (e.reason() != Code.CORRUPT || reads == READS_TO_CONFIRM_LOSS) {
          throw e;
        }
      }
    }
  }

  private List<KeyValue> readKeys(Deadline deadline) throws StorageException {
    long seen = client.newestRevision();
    TxnResponse response =
        client.read(
            Rpc.TXN,
            TxnRequest.newBuilder()
                .addCompare(Requests.modRevisionIs(layout.storeRecord(), keyspace.base()))
                .addSuccess(Requests.get(Requests.withPrefix(layout.servers())))
                .build(),
            deadline);
    if (!response.getSucceeded()) {
      throw new StorageException(
          Code.CORRUPT, "the store in the etcd prefix " + layout + " was deleted or replaced");
    }
    if (response.getHeader().getRevision() < seen) {
      throw new StorageException(
          Code.CORRUPT,
          "etcd went back from revision %d to %d, so it has lost acknowledged writes; restore its snapshot again with --bump-revision and --mark-compacted before you restart the servers"
              .formatted(seen, response.getHeader().getRevision()));
    }
    return response.getResponses(0).getResponseRange().getKvsList();
  }

  private List<Registration> readQueue(Deadline deadline) throws StorageException {
    List<Registration> queue = new ArrayList<>();
    for (KeyValue stored : confirmingLoss(() -> readKeys(deadline))) {
      String text = stored.getValue().toStringUtf8();
      long lease = text.matches("[0-9a-f]{1,16}") ? Long.parseUnsignedLong(text, 16) : 0;
      queue.add(
          new Registration(
              stored.getKey().substring(layout.servers().size()).toStringUtf8(),
              lease,
              stored.getModRevision(),
              LeaseCalls.find(client, lease, deadline).isPresent()));
    }
    queue.sort(Comparator.comparingLong(Registration::modRevision));
    return queue;
  }

  /// Revokes this server's lease, so that the next server leads at once. Must not overlap with a
  /// renewal.
  void leave() {
    boolean wasRunning = !renewal.expiry().passed();
    renewal = Renewal.none();
    try {
      if (wasRunning) {
        LeaseCalls.revoke(client, leaseId, Deadline.after(LEAVE_TIMEOUT));
      }
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("cannot revoke the lease of this server; it will expire");
    }
  }

  Leadership leadership() {
    Renewal last = renewal;
    List<String> servers = last.expiry().passed() ? List.of() : last.servers();
    return new Leadership(
        keyspace.store().id(), self.name(), servers.stream().findFirst(), servers);
  }

  /// Returns why the last renewal has expired; empty if it has not.
  Optional<String> failure() {
    return renewal.expiry().passed() ? Optional.of(failure) : Optional.empty();
  }
}
