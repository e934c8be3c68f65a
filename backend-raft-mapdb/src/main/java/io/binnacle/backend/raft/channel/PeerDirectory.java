package io.binnacle.backend.raft.channel;

import java.io.IOException;
import java.net.ConnectException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which process is each member, and so at which address it is called. Thread-safe.
///
/// Raft is only safe if one process speaks for a member. The process that answers at the member's
/// current address is the member. Another one replaces it only if nothing answers there and all its
/// connections have ended. This member never has connections with two processes of one member.
///
/// The decisions are kept in memory, since they are needed to elect the leader that could store
/// them. A member that has moved registers its address as soon as there is a leader.
public final class PeerDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(PeerDirectory.class);
  private static final long POLL_MILLIS = 100;

  /// A connection that is open after this many polls has a live process at its other end. Polls are
  /// counted instead of time, since this member may be suspended.
  private static final long SILENCE_POLLS = 2 * Connection.READ_TIMEOUT_MILLIS / POLL_MILLIS;

  private final Handshake handshake;
  private final KnownMembers stored;
  private final Supplier<Map<String, Long>> commitIndexes;
  private final Map<String, Peer> peers = new ConcurrentHashMap<>();

  /// @param commitIndexes returns the highest commit index that each member is known to have had
  public PeerDirectory(
      Handshake handshake, KnownMembers stored, Supplier<Map<String, Long>> commitIndexes) {
    this.handshake = handshake;
    this.stored = stored;
    this.commitIndexes = commitIndexes;
  }

  /// Returns the address of a member as `host:port`; empty if it is not known.
  public Optional<String> address(String member) {
    return Optional.ofNullable(peers.get(member))
        .flatMap(Peer::process)
        .map(Introduction::address)
        .filter(address -> !address.isEmpty())
        .or(() -> Optional.ofNullable(stored.addresses().get(member)));
  }

  /// Returns the current addresses of the registered members, apart from one.
  public List<String> addressesExcept(String member) {
    return stored.addresses().keySet().stream()
        .filter(other -> !other.equals(member))
        .flatMap(other -> address(other).stream())
        .toList();
  }

  /// Introduces this member to whichever member runs at an address, and learns that member's
  /// address in turn.
  ///
  /// @return the addresses at which that member knows others
  /// @throws RefusedByMemberException when that member refuses this one
  public List<String> announceTo(String address) throws IOException {
    Map<String, Long> indexes = commitIndexes();
    Handshake.OpenSocket answer = handshake.announce(address);
    Introduction peer = answer.peer();
    if (!peer.member().equals(handshake.self().member()) && !handshake.self().isMoving()) {
      admitCallee(peer, address, indexes);
    }
    return answer.addresses();
  }

  /// Returns the commit indexes with which an introduction is compared. They must be read before
  /// the other end writes it, or a member that is making progress would appear to be outdated.
  Map<String, Long> commitIndexes() {
    return commitIndexes.get();
  }

  Optional<Refusal> storedRefusal(String member) {
    return stored.refusal(member);
  }

  /// Accepts a process that has connected to this member, or returns the reason not to. May take
  /// several seconds.
  Optional<Refusal> admitCaller(Introduction caller, Map<String, Long> commitIndexes) {
    if (!caller.member().equals(handshake.self().member())) {
      return peer(caller.member()).admit(caller, Optional.empty(), commitIndexes);
    }
    Introduction self = handshake.self().introduction();
    if (caller.isSameProcess(self)) {
      return Optional.empty();
    }
    // If the caller already takes part in the cluster, either may be the copy. The others decide.
    return Optional.of(
        caller.isMoving()
            ? Refusal.duplicate(self.member(), self.address(), caller.address())
            : new Refusal(
                Refusal.Kind.OTHER,
                "the servers at %s and %s both run as the member %s"
                    .formatted(self.address(), caller.address(), self.member())));
  }

  /// Accepts the process that this member has reached at an address.
  ///
  /// @throws ConnectException if that process is not the member that it claims to be
  void admitCallee(Introduction callee, String address, Map<String, Long> commitIndexes)
      throws ConnectException {
    Optional<Refusal> refusal =
        storedRefusal(callee.member())
            .or(() -> peer(callee.member()).admit(callee, Optional.of(address), commitIndexes));
    if (refusal.isPresent()) {
      throw new ConnectException(refusal.get().reason());
    }
  }

  /// Records a connection with an admitted process, before it is started. Closes the connection if
  /// another process has replaced that one meanwhile.
  void track(Introduction process, Connection connection) {
    peer(process.member()).track(process, connection);
  }

  private Peer peer(String member) {
    return peers.computeIfAbsent(member, _ -> new Peer());
  }

  /// Another member.
  private final class Peer {
    /// Held while a new process is checked, so that two cannot both be admitted.
    private final ReentrantLock admissionLock = new ReentrantLock();

    /// The admitted process, and its connections. Guarded by this.
    private Optional<Introduction> process = Optional.empty();

    private final Set<Connection> connections = new HashSet<>();

    synchronized Optional<Introduction> process() {
      return process;
    }

    private boolean isAdmitted(Introduction candidate) {
      return process().filter(candidate::isSameProcess).isPresent();
    }

    /// @param reachedAt the address at which this member has reached the candidate, if it has
    Optional<Refusal> admit(
        Introduction candidate, Optional<String> reachedAt, Map<String, Long> commitIndexes) {
      if (isAdmitted(candidate)) {
        return Optional.empty();
      }
      admissionLock.lock();
      try {
        if (isAdmitted(candidate)) {
          return Optional.empty();
        }
        Optional<String> current = address(candidate.member());
        if (current.isPresent()) {
          Optional<Refusal> refusal =
              (current.equals(reachedAt)
                      ? Optional.<Refusal>empty()
                      : duplicate(candidate, current.get()))
                  .or(() -> outdated(candidate, current.get(), commitIndexes));
          if (refusal.isPresent()) {
            return refusal;
          }
          logMove(candidate, current.get());
        }
        replace(candidate).forEach(Connection::close);
        return Optional.empty();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.of(new Refusal(Refusal.Kind.OTHER, "the handshake was interrupted"));
      } finally {
        admissionLock.unlock();
      }
    }

    /// Refuses the candidate if another process runs as its member.
    private Optional<Refusal> duplicate(Introduction candidate, String current)
        throws InterruptedException {
      boolean isTaken =
          switch (handshake.probe(current, candidate.member()).orElse(null)) {
            // A busy process may miss the probe, and a firewall may block this direction.
            case null -> staysConnected();
            case Introduction occupant when occupant.isSameProcess(candidate) -> false;
            // A copy that other members are about to reject must not displace the original.
            case Introduction occupant -> !occupant.isMoving() || candidate.isMoving();
          };
      return isTaken
          ? Optional.of(Refusal.duplicate(candidate.member(), current, candidate.address()))
          : Optional.empty();
    }

    private boolean staysConnected() throws InterruptedException {
      for (int poll = 0; poll < SILENCE_POLLS && isConnected(); poll++) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      return isConnected();
    }

    private synchronized boolean isConnected() {
      return connections.stream().anyMatch(Connection::isOpen);
    }

    /// Returns the connections of the previous process, which the caller must close.
    private synchronized List<Connection> replace(Introduction admitted) {
      List<Connection> previous = List.copyOf(connections);
      connections.clear();
      process = Optional.of(admitted);
      return previous;
    }

    void track(Introduction owner, Connection connection) {
      synchronized (this) {
        connections.removeIf(earlier -> !earlier.isOpen());
        if (isAdmitted(owner)) {
          connections.add(connection);
          return;
        }
      }
      connection.close();
    }
  }

  /// Refuses a process at a new address that lacks log entries which its member has had. Its vote
  /// could elect a leader without these entries.
  private static Optional<Refusal> outdated(
      Introduction candidate, String current, Map<String, Long> commitIndexes) {
    long committed = commitIndexes.getOrDefault(candidate.member(), -1L);
    if (!hasMoved(candidate, current) || candidate.lastIndex() >= committed) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Refusal.Kind.DUPLICATE,
            ("the server at %s has an outdated copy of the data directory of the member %s: its"
                    + " log ends at index %d, but the member had reached %d at %s")
                .formatted(
                    candidate.address(),
                    candidate.member(),
                    candidate.lastIndex(),
                    committed,
                    current)));
  }

  private static boolean hasMoved(Introduction process, String previous) {
    return !process.address().equals(previous);
  }

  private static void logMove(Introduction process, String previous) {
    if (hasMoved(process, previous)) {
      LOG.atInfo()
          .addKeyValue("member", process.member())
          .addKeyValue("address", process.address())
          .addKeyValue("previous", previous)
          .log("a member has a new address");
    }
  }
}
