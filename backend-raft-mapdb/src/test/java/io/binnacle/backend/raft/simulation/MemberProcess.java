package io.binnacle.backend.raft.simulation;

import io.binnacle.backend.raft.channel.CallHandler;
import io.binnacle.backend.raft.channel.ChannelInternals;
import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.Handshake;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.channel.PeerDirectory;
import io.binnacle.backend.raft.channel.PeerTraffic;
import io.binnacle.backend.raft.channel.PeerTransport;
import io.binnacle.backend.raft.channel.Refusal;
import io.binnacle.backend.raft.peer.MemberInternals;
import io.binnacle.backend.raft.peer.MemberIo;
import io.binnacle.backend.raft.peer.MemberMeters;
import io.binnacle.backend.raft.peer.MemberSettings;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Workload;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.apache.ratis.server.RaftServer;

/// One run of a server, from its start to its crash: a real [RaftMember] on a simulated network and
/// disk. Thread-safe.
///
/// Threads cannot be killed. So a crash cuts the member off, and copies its directory for the next
/// run. The member is then closed, and nothing that it still does can be seen.
final class MemberProcess implements PeerTransport {
  /// Longer than a start looks for a leader.
  private static final Duration START_TIMEOUT = Duration.ofSeconds(6);

  private final String name;
  private final SimulatedDisk disk;
  private final SimulatedNetwork network;
  private final Promises promises;
  private final CommittedLog committed;
  private final Queue<CompletableFuture<byte[]>> unanswered = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
  private final AtomicBoolean hasCrashed = new AtomicBoolean();
  private volatile String id = "";
  private volatile Optional<RaftMember> member = Optional.empty();
  private volatile Optional<Listening> listening = Optional.empty();
  private volatile boolean hasStarted;
  private volatile Consumer<Refusal> whenRejected = _ -> {};
  private volatile Optional<Thread> startup = Optional.empty();

  private record Listening(
      CallHandler handler, Consumer<String> whenDisconnected, CommittedLog.Checker checker) {}

  MemberProcess(
      String name,
      SimulatedDisk disk,
      SimulatedNetwork network,
      Promises promises,
      CommittedLog committed) {
    this.name = name;
    this.disk = disk;
    this.network = network;
    this.promises = promises;
    this.committed = committed;
  }

  /// Returns at once.
  void start(MemberSettings settings, Address address) {
    network.attach(this);
    startup = Optional.of(Thread.ofPlatform().daemon().start(() -> run(settings, address)));
  }

  private void run(MemberSettings settings, Address address) {
    try {
      RaftMember created =
          new RaftMember(
              disk.directory(),
              settings,
              new MemberIo(this, disk::force, Workload.NONE),
              Optional.of(address),
              (reason, cause) -> failure.complete(new IOException(reason, cause)),
              new MemberMeters(disk.meters()),
              _ -> {});
      member = Optional.of(created);
      created.start();
      hasStarted = true;
    } catch (IOException | SpiException | InterruptedException | RuntimeException e) {
      failure.complete(e);
    }
  }

  String name() {
    return name;
  }

  String id() {
    return id;
  }

  SimulatedDisk disk() {
    return disk;
  }

  /// Returns the member from the moment at which it answers calls, until its crash.
  Optional<RaftMember> member() {
    return member.filter(_ -> isListening());
  }

  boolean isListening() {
    return listening.isPresent() && !hasCrashed();
  }

  /// Returns whether the start has returned, which includes a join.
  boolean hasStarted() {
    return hasStarted;
  }

  boolean hasCrashed() {
    return hasCrashed.get();
  }

  /// Returns why the server would have exited by itself.
  Optional<Throwable> failure() {
    return failure.isDone() && !hasCrashed() ? Optional.of(failure.join()) : Optional.empty();
  }

  /// Completes with the member's answer, or exceptionally if it crashes first.
  CompletableFuture<byte[]> handle(String from, byte kind, byte[] body) {
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    unanswered.add(result);
    unanswered.removeIf(CompletableFuture::isDone);
    if (hasCrashed()) {
      failCalls();
      return result;
    }
    listening
        .orElseThrow()
        .handler()
        .handle(
            from,
            kind,
            body,
            new CallHandler.Answer() {
              @Override
              public void send(byte[] answer) {
                result.complete(answer);
              }

              @Override
              public void fail(String reason) {
                result.completeExceptionally(ChannelInternals.callFailed(reason));
              }
            });
    return result;
  }

  private void failCalls() {
    unanswered.forEach(
        call -> call.completeExceptionally(new IOException("the connection was closed")));
  }

  void checkLog() {
    listening.filter(_ -> !hasCrashed()).ifPresent(running -> running.checker().check());
  }

  /// Cuts the member off at once. Any thread may call this, with any lock.
  ///
  /// @return false if it had crashed before
  boolean crash() {
    if (hasCrashed.getAndSet(true)) {
      return false;
    }
    Thread.startVirtualThread(this::failCalls);
    return true;
  }

  /// Tells this member that the operating system has closed another one's connections.
  void onDisconnected(String other) {
    listening
        .filter(_ -> !hasCrashed())
        .ifPresent(running -> running.whenDisconnected().accept(other));
  }

  /// Ends the threads of a crashed member, whose directory was copied.
  void close() throws IOException, InterruptedException {
    disk.resume();
    Thread starting = startup.orElseThrow();
    // Ratis cannot be closed while it opens its files.
    boolean hasEnded = false;
    while (listening.isEmpty() && !hasEnded) {
      hasEnded = starting.join(Duration.ofMillis(20));
    }
    // Ends a join.
    whenRejected.accept(new Refusal(Refusal.Kind.REMOVED, "crashed"));
    if (member.isPresent()) {
      member.get().close();
    }
    if (!starting.join(START_TIMEOUT)) {
      starting.interrupt();
      starting.join();
    }
  }

  @Override
  public PeerConnections connect(
      Handshake handshake,
      PeerDirectory peers,
      PeerTraffic traffic,
      Consumer<Refusal> whenRejected) {
    String caller = ChannelInternals.memberId(handshake);
    id = caller;
    this.whenRejected = whenRejected;
    return new PeerConnections() {
      @Override
      public CompletableFuture<byte[]> call(
          String target, ConnectionType type, byte kind, byte[] body) {
        return network.call(MemberProcess.this, caller, target, type, kind, body);
      }

      // Otherwise the member would look for the others with real sockets.
      @Override
      public boolean isConnected(String other) {
        return true;
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public Listener listen(
      Handshake handshake,
      PeerDirectory peers,
      CallHandler handler,
      PeerTraffic traffic,
      Consumer<String> whenDisconnected) {
    return new Listener() {
      @Override
      public void start() {
        RaftServer.Division division = MemberInternals.division(member.orElseThrow());
        if (!hasCrashed()) {
          promises.checkKept(division);
        }
        CommittedLog.Checker checker = committed.new Checker(division, hasCrashed::get);
        checker.check();
        listening = Optional.of(new Listening(handler, whenDisconnected, checker));
      }

      @Override
      public void disconnect(String removed) {}

      @Override
      public void close() {}
    };
  }

  @Override
  public String toString() {
    return name;
  }

  /// A server's place in the network, without sockets.
  record Address(String name, Entrance entrance, Map<String, String> founders)
      implements PeerNetwork {
    static String of(String name) {
      return name + ":0";
    }

    @Override
    public String advertisedAddress() {
      return of(name);
    }

    /// No server loses the file with its ID.
    @Override
    public boolean isNewFounder() {
      return founders.containsKey(name);
    }

    @Override
    public InetSocketAddress listenAddress() {
      throw new UnsupportedOperationException();
    }

    @Override
    public SSLContext tls() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String peerName(SSLSession session) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<String> peerAddresses() {
      return List.of();
    }

    @Override
    public boolean replacesLostMember() {
      return false;
    }

    @Override
    public void setMemberId(String id) {}

    @Override
    public Optional<String> peerMemberId(SSLSession session) {
      return Optional.empty();
    }
  }
}
