package io.binnacle.backend.raft.channel;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls other members over connections that this member opens: one for each member and type. A
/// connection is opened for the first call, and again after it broke. Thread-safe.
public final class TlsPeerConnections implements PeerConnections {
  private static final Logger LOG = LoggerFactory.getLogger(TlsPeerConnections.class);

  /// The pause before another attempt to connect to a member that could not be reached.
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Handshake handshake;
  private final PeerDirectory peers;
  private final PeerTraffic traffic;
  private final Consumer<Refusal> whenRejected;
  private final Map<Target, Link> links = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /// The other end of a connection.
  ///
  /// @param member the member's id, or its address if the id is not known
  private record Target(String member, ConnectionType type) {}

  /// @param whenRejected called when another member reports that this one must stop
  public TlsPeerConnections(
      Handshake handshake,
      PeerDirectory peers,
      PeerTraffic traffic,
      Consumer<Refusal> whenRejected) {
    this.handshake = handshake;
    this.peers = peers;
    this.traffic = traffic;
    this.whenRejected = whenRejected;
  }

  @Override
  public CompletableFuture<byte[]> call(
      String member, ConnectionType type, byte kind, byte[] body) {
    try {
      Link link = links.computeIfAbsent(new Target(member, type), Link::new);
      return link.connection().call(kind, body);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletableFuture<byte[]> callIfConnected(
      String member, ConnectionType type, byte kind, byte[] body) {
    Link link = links.get(new Target(member, type));
    Connection connection = link == null ? null : link.current;
    return connection == null
        ? CompletableFuture.failedFuture(new ConnectException("no connection to " + member))
        : connection.call(kind, body);
  }

  @Override
  public boolean isConnected(String member) {
    return Stream.of(ConnectionType.values())
        .map(type -> links.get(new Target(member, type)))
        .map(link -> link == null ? null : link.current)
        .anyMatch(connection -> connection != null && connection.isOpen());
  }

  /// The connection of one type to one member. It is opened under the lock, when it is needed.
  private final class Link {
    private final Target target;
    private final ReentrantLock openLock = new ReentrantLock();
    private volatile @Nullable Connection current;

    /// The time of the last failure. It begins in the past, so that the first attempt is made at
    /// once.
    private long failedAt = System.nanoTime() - RETRY_NANOS;

    private @Nullable String failure;

    /// The reasons since the last connection. Several can alternate.
    private final Set<String> logged = new HashSet<>();

    Link(Target target) {
      this.target = target;
    }

    Connection connection() throws IOException {
      Connection existing = current;
      if (existing != null && existing.isOpen()) {
        return existing;
      }
      openLock.lock();
      try {
        Connection reopened = current;
        if (reopened != null && reopened.isOpen()) {
          return reopened;
        }
        if (System.nanoTime() - failedAt < RETRY_NANOS) {
          throw new ConnectException(target.member() + " cannot be reached: " + failure);
        }
        Connection opened = open();
        if (failure != null) {
          LOG.atInfo().addKeyValue("member", target.member()).log("reconnected to a member");
          failure = null;
          logged.clear();
        }
        current = opened;
        if (closed) {
          opened.close();
        }
        return opened;
      } finally {
        openLock.unlock();
      }
    }

    private Connection open() throws IOException {
      if (closed) {
        throw new ConnectException("the store is closed");
      }
      handshake.self().awaitMove(Duration.ZERO);
      String address = address();
      try {
        Map<String, Long> commitIndexes = peers.commitIndexes();
        Handshake.OpenSocket socket = handshake.open(address, id(), target.type());
        Connection opened =
            new Connection(
                socket.tlsSocket(),
                socket.plainSocket(),
                target.member(),
                TlsPeerConnections::refuseCall,
                traffic,
                () -> {});
        try {
          // A connection to a mere address only carries the request to join.
          if (!id().isEmpty()) {
            peers.admitCallee(socket.peer(), address, commitIndexes);
            peers.track(socket.peer(), opened);
          }
          opened.start("peer-to-" + target.member() + "-" + target.type());
        } catch (IOException e) {
          opened.close();
          throw e;
        }
        return opened;
      } catch (RefusedByMemberException e) {
        if (e.refusal().isFinal()) {
          whenRejected.accept(e.refusal());
        }
        recordFailure(address, e);
        throw e;
      } catch (IOException e) {
        recordFailure(address, e);
        // The connection was never there, so the call certainly did not arrive.
        ConnectException unreached =
            new ConnectException(target.member() + " cannot be reached: " + e.getMessage());
        unreached.initCause(e);
        throw unreached;
      }
    }

    /// An unknown address is not logged as a failure. A joining member learns of the others when it
    /// receives the log, but of their addresses only when it has applied the log.
    private String address() throws ConnectException {
      Optional<String> known = id().isEmpty() ? Optional.of(target.member()) : peers.address(id());
      return known.orElseThrow(
          () -> new ConnectException("the address of " + target.member() + " is not known yet"));
    }

    private void recordFailure(String address, IOException e) {
      failedAt = System.nanoTime();
      String reason = String.valueOf(e.getMessage());
      if (logged.add(reason)) {
        LOG.atWarn()
            .addKeyValue("member", target.member())
            .addKeyValue("address", address)
            .addKeyValue("reason", reason)
            .log("cannot connect to a member");
      }
      failure = reason;
    }

    /// Returns the member's id; empty if only its address is known.
    private String id() {
      return target.member().indexOf(':') < 0 ? target.member() : "";
    }
  }

  /// Refuses calls from the other end, which must make them over its own connections.
  private static void refuseCall(String from, byte kind, byte[] body, CallHandler.Answer answer) {
    answer.fail("this connection is for calls in the other direction");
  }

  @Override
  public void close() {
    closed = true;
    for (Link link : links.values()) {
      Connection connection = link.current;
      if (connection != null) {
        connection.close();
      }
    }
  }
}
