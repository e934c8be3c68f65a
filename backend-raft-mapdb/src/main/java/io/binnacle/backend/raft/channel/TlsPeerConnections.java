package io.binnacle.backend.raft.channel;

import io.binnacle.spi.PeerNetwork;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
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
  private final Function<String, Optional<String>> addresses;
  private final PeerTraffic traffic;
  private final Consumer<String> whenRemoved;
  private final Map<Target, Link> links = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /// The other end of a connection.
  ///
  /// @param member the member's id, or its address if the id is not known
  private record Target(String member, ConnectionType type) {}

  /// @param self this member's id
  /// @param identityCheck shared by all connections of this member
  /// @param addresses returns the address of a member as `host:port`, by its id
  /// @param whenRemoved called with the reason when another member reports that this member was
  ///   removed
  public TlsPeerConnections(
      PeerNetwork network,
      UUID cluster,
      String self,
      PeerIdentityCheck identityCheck,
      Function<String, Optional<String>> addresses,
      PeerTraffic traffic,
      Consumer<String> whenRemoved) {
    this.handshake = new Handshake(network, cluster, self, identityCheck);
    this.addresses = addresses;
    this.traffic = traffic;
    this.whenRemoved = whenRemoved;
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

  /// The connection of one type to one member. It is opened under the lock, when it is needed.
  private final class Link {
    private final Target target;
    private final ReentrantLock openLock = new ReentrantLock();
    private volatile @Nullable Connection current;

    /// The time of the last failure. It begins in the past, so that the first attempt is made at
    /// once.
    private long failedAt = System.nanoTime() - RETRY_NANOS;

    private @Nullable String failure;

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
        }
        current = opened;
        return opened;
      } finally {
        openLock.unlock();
      }
    }

    private Connection open() throws IOException {
      if (closed) {
        throw new ConnectException("the store is closed");
      }
      try {
        Handshake.OpenSocket socket = handshake.open(address(), id(), target.type());
        Connection opened =
            new Connection(
                socket.tlsSocket(),
                socket.plainSocket(),
                target.member(),
                TlsPeerConnections::refuseCall,
                traffic,
                () -> {});
        opened.start("peer-to-" + target.member() + "-" + target.type());
        return opened;
      } catch (RefusedByMemberException e) {
        if (e.isMemberRemoved()) {
          whenRemoved.accept(String.valueOf(e.getMessage()));
        }
        recordFailure(e);
        throw e;
      } catch (IOException e) {
        recordFailure(e);
        // The connection was never there, so the call certainly did not arrive.
        ConnectException unreached =
            new ConnectException(target.member() + " cannot be reached: " + e.getMessage());
        unreached.initCause(e);
        throw unreached;
      }
    }

    private void recordFailure(IOException e) {
      failedAt = System.nanoTime();
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(failure)) {
        LOG.atWarn()
            .addKeyValue("member", target.member())
            .addKeyValue("reason", reason)
            .log("cannot connect to a member");
      }
      failure = reason;
    }

    /// Returns the member's id; empty if only its address is known.
    private String id() {
      return target.member().indexOf(':') < 0 ? target.member() : "";
    }

    private InetSocketAddress address() throws IOException {
      String text =
          id().isEmpty()
              ? target.member()
              : addresses
                  .apply(target.member())
                  .orElseThrow(() -> new ConnectException("its address is not known"));
      int colon = text.lastIndexOf(':');
      if (colon < 0) {
        throw new ConnectException("\"" + text + "\" is not an address with a port");
      }
      String host = text.substring(0, colon);
      String hostName =
          host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
      try {
        return new InetSocketAddress(hostName, Integer.parseInt(text.substring(colon + 1)));
      } catch (IllegalArgumentException e) {
        throw new IOException("\"" + text + "\" is not an address with a port", e);
      }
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
