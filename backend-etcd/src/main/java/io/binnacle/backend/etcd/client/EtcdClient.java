package io.binnacle.backend.etcd.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.backend.etcd.client.EtcdMember.State;
import io.binnacle.backend.etcd.client.MemberBalancer.Target;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/// Calls an etcd cluster. Reads fail over to another member. A write is sent again only if a member
/// has rejected it before proposing it. All revisions are etcd's. Thread-safe.
public final class EtcdClient implements AutoCloseable {
  /// The number of the field `leases` in etcd's `LeaseLeasesResponse`.
  private static final int LEASES_FIELD = 2;

  private final MemberBalancer members;
  private final AtomicLong newestRevision = new AtomicLong();

  private EtcdClient(MemberBalancer members) {
    this.members = members;
  }

  /// Connects to the members, and waits until one of them serves.
  ///
  /// @param key a key that the client may read, for probes
  /// @throws SpiException if etcd is unreachable, too old, or has limits that are too low
  public static EtcdClient connect(
      List<Endpoint> endpoints, Supplier<SSLContext> tls, ByteString key) throws SpiException {
    MemberBalancer members = new MemberBalancer(endpoints, tls, key);
    try {
      members.start();
      return new EtcdClient(members);
    } catch (SpiException | RuntimeException e) {
      members.close();
      throw e;
    }
  }

  /// Returns the highest revision that a member has reported to this client.
  public long newestRevision() {
    return newestRevision.get();
  }

  /// Sends a request that is safe to repeat.
  public <Q, R> R read(Rpc<Q, R> rpc, Q request, Deadline deadline) throws StorageException {
    return withFailover(
        State.SLOW, deadline, target -> send(target, rpc, request, Rpc.requireLeader(), deadline));
  }

  /// Reads what one member has applied. This works without a quorum.
  public RangeResponse readSerializable(RangeRequest request, Deadline deadline)
      throws StorageException {
    RangeRequest serializable = request.toBuilder().setSerializable(true).build();
    return withFailover(
        State.NO_LEADER,
        deadline,
        target -> send(target, Rpc.RANGE, serializable, new Metadata(), deadline));
  }

  /// Returns the IDs of all leases of the etcd cluster.
  ///
  /// @param barrier any linearizable read. A member lists only the leases that it has applied
  public List<Long> leaseIds(RangeRequest barrier, Deadline deadline) throws StorageException {
    Empty response =
        withFailover(
            State.SLOW,
            deadline,
            target -> {
              send(target, Rpc.RANGE, barrier, Rpc.requireLeader(), deadline);
              return send(
                  target, Rpc.LEASE_LEASES, Empty.getDefaultInstance(), new Metadata(), deadline);
            });
    List<Long> ids = new ArrayList<>();
    try {
      for (ByteString lease :
          response.getUnknownFields().getField(LEASES_FIELD).getLengthDelimitedList()) {
        // A `LeaseStatus` has the same single field.
        ids.add(LeaseRevokeRequest.parseFrom(lease).getID());
      }
    } catch (InvalidProtocolBufferException e) {
      throw new StorageException(Code.CORRUPT, "etcd returned an invalid list of leases", e);
    }
    return ids;
  }

  @FunctionalInterface
  private interface Attempt<R> {
    R run(Target target) throws StatusException;
  }

  private <R> R withFailover(State worst, Deadline deadline, Attempt<R> attempt)
      throws StorageException {
    while (true) {
      Target target = members.next(worst, deadline);
      try {
        return attempt.run(target);
      } catch (StatusException e) {
        throwIfRejected(e.getStatus());
        MemberBalancer.pause();
        if (deadline.passed()) {
          throw new StorageException(Code.TIMEOUT, describe(target, e), e);
        }
      }
    }
  }

  private <Q, R> R send(
      Target target, Rpc<Q, R> rpc, Q request, Metadata headers, Deadline deadline)
      throws StatusException {
    return observe(
        UnaryCall.start(target.channel(), rpc, request, headers, deadline)
            .awaitUnless(() -> members.hasBetterThan(target.member())));
  }

  /// Sends a request that etcd must apply at most once.
  ///
  /// @throws StorageException `INDETERMINATE` if etcd may have applied it, or may do so later
  public <Q, R> R write(Rpc<Q, R> rpc, Q request, Deadline deadline) throws StorageException {
    while (true) {
      Target target = members.next(State.SLOW, deadline);
      boolean hadSpaceAlarm = target.member().hasSpaceAlarm();
      try {
        return observe(
            UnaryCall.start(target.channel(), rpc, request, Rpc.requireLeader(), deadline).await());
      } catch (StatusException e) {
        throwIfRejected(e.getStatus());
        // The write that raises the alarm can be applied and still return this error.
        if (EtcdErrors.hasNoSpace(e.getStatus()) && hadSpaceAlarm) {
          throw new StorageException(
              Code.NO_SPACE,
              describe(target, e) + "; compact and defragment etcd, then disarm its alarm");
        }
        if (!EtcdErrors.wasNotProposed(e.getStatus())) {
          throw new StorageException(Code.INDETERMINATE, describe(target, e), e);
        }
        MemberBalancer.pause();
      }
    }
  }

  /// Defragments the serving members, so that the others keep serving.
  public void defragment(Deadline deadline) throws StorageException {
    members.next(State.SLOW, deadline);
    new Defragmentation(members.inState(State.SERVING), deadline).run();
  }

  /// Starts a watch on the next member.
  ///
  /// @param buffer the number of waiting revisions above which the stream stops reading
  /// @param onArrival called on gRPC's thread when the stream has a response or has failed
  public WatchStream watch(WatchCreateRequest request, int buffer, Runnable onArrival)
      throws StorageException {
    Target target = members.next(State.SLOW, Deadline.usual());
    WatchStream stream =
        new WatchStream(
            target.channel(),
            buffer,
            () -> members.hasBetterThan(target.member()),
            this::observe,
            onArrival);
    stream.start(request);
    return stream;
  }

  private <R> R observe(R response) {
    long revision =
        switch (response) {
          case RangeResponse range -> range.getHeader().getRevision();
          case TxnResponse txn -> txn.getHeader().getRevision();
          case LeaseRevokeResponse revoke -> revoke.getHeader().getRevision();
          case WatchResponse watch -> watch.getHeader().getRevision();
          default -> 0;
        };
    newestRevision.accumulateAndGet(revision, Math::max);
    return response;
  }

  static void throwIfRejected(Status status) throws StorageException {
    Optional<StorageException> rejection = EtcdErrors.rejection(status);
    if (rejection.isPresent()) {
      throw rejection.get();
    }
  }

  static String describe(Target target, StatusException failure) {
    return "etcd at "
        + target.member().endpoint()
        + ": "
        + EtcdErrors.describe(failure.getStatus());
  }

  /// Whether a member completed its last probe.
  public boolean isServing() {
    return members.any(State.SERVING);
  }

  /// Whether etcd's NOSPACE alarm is active, during which it rejects all puts and new leases.
  public boolean hasSpaceAlarm() {
    return members.hasSpaceAlarm();
  }

  /// @throws StorageException `CLOSED` after [#close]
  public void requireOpen() throws StorageException {
    members.requireOpen();
  }

  @Override
  public void close() {
    members.close();
  }
}
