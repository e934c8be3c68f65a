package io.binnacle.backend.raft.simulation;

import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Decides the fate of each call and each reply: it arrives in order, arrives late, is held until a
/// partition ends, is dropped, or arrives again much later. Thread-safe.
final class SimulatedNetwork implements AutoCloseable {
  private static final int MAX_DELAY_MILLIS = 150;
  private static final int MAX_COPIES = 40;

  /// Sees each message before its fate is decided.
  interface Observer {
    void onSent(MemberProcess from, MemberProcess to, Message message);
  }

  private final Random random;
  private final Trace trace;
  private final Promises promises;
  private final Map<String, MemberProcess> processes = new ConcurrentHashMap<>();
  private final Map<Lane, ExecutorService> lanes = new ConcurrentHashMap<>();
  private final AtomicInteger membershipCalls = new AtomicInteger();
  private volatile Observer observer = (_, _, _) -> {};
  private volatile FaultRates rates = FaultRates.NONE;

  /// Guarded by this.
  private final Set<Link> blocked = new HashSet<>();

  private final List<Packet> held = new ArrayList<>();
  private final List<Packet> copies = new ArrayList<>();

  /// The share of the messages with each fate. They are higher at a [Message.Moment].
  ///
  /// @param slowElection the share of the replies to pre-votes that are late, which keeps several
  ///   members candidates at once
  record FaultRates(double drop, double delay, double repeat, double slowElection) {
    static final FaultRates NONE = new FaultRates(0, 0, 0, 0);
  }

  /// One direction between two servers.
  private record Link(String from, String to) {}

  /// Carries messages in order, like one direction of a connection.
  private record Lane(Link link, ConnectionType type, boolean isReply) {}

  private record Packet(Lane lane, Message message, Runnable arrive, Runnable lose) {}

  private record Call(
      MemberProcess caller,
      String callerId,
      String target,
      ConnectionType type,
      byte kind,
      Bytes body,
      Message message) {}

  SimulatedNetwork(Random random, Trace trace, Promises promises) {
    this.random = random;
    this.trace = trace;
    this.promises = promises;
  }

  void setObserver(Observer observer) {
    this.observer = observer;
  }

  void setRates(FaultRates rates) {
    this.rates = rates;
  }

  /// Replaces the previous process of the same server.
  void attach(MemberProcess process) {
    processes.put(process.name(), process);
  }

  Collection<MemberProcess> processes() {
    return processes.values();
  }

  /// Returns whether a member is working on another one's request to change the members.
  boolean hasMembershipCalls() {
    return membershipCalls.get() > 0;
  }

  /// @param target a member's id, or the address of a server
  CompletableFuture<byte[]> call(
      MemberProcess caller,
      String callerId,
      String target,
      ConnectionType type,
      byte kind,
      byte[] body) {
    Optional<MemberProcess> callee = find(target);
    if (caller.hasCrashed() || callee.isEmpty()) {
      return CompletableFuture.failedFuture(new ConnectException(target + " cannot be reached"));
    }
    Call call =
        new Call(
            caller, callerId, target, type, kind, Bytes.wrap(body), Message.request(kind, body));
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    Packet packet = request(call, callee.get(), answer);
    if (announce(caller, callee.get(), call.message())) {
      // The connections never repeat a call, and only Raft's own calls have to tolerate it.
      if (type == ConnectionType.RAFT && isRepeated(call, callee.get())) {
        repeat(request(call, callee.get(), new CompletableFuture<>()));
      }
      send(packet, /* mayBeLate= */ kind != CallKind.CHANGE_MEMBERS.code());
    }
    return answer;
  }

  private boolean isRepeated(Call call, MemberProcess callee) {
    return call.message() instanceof Message.Chunk
        || callee.disk().isStalled()
        || happens(rates.repeat(), call.message());
  }

  private Optional<MemberProcess> find(String target) {
    return Optional.ofNullable(processes.get(target.substring(0, 1)))
        .filter(
            process ->
                process.isListening() && (target.contains(":") || target.equals(process.id())));
  }

  /// @return false if the message was never sent
  private boolean announce(MemberProcess from, MemberProcess to, Message message) {
    if (from.hasCrashed()) {
      return false;
    }
    promises.onSent(from.id(), to.id(), message);
    observer.onSent(from, to, message);
    return true;
  }

  private Packet request(Call call, MemberProcess callee, CompletableFuture<byte[]> answer) {
    Lane lane = new Lane(new Link(call.caller().name(), callee.name()), call.type(), false);
    return new Packet(lane, call.message(), () -> handle(call, answer), () -> lose(answer));
  }

  private static void lose(CompletableFuture<byte[]> answer) {
    answer.completeExceptionally(new IOException("the connection was closed"));
  }

  private void handle(Call call, CompletableFuture<byte[]> answer) {
    Optional<MemberProcess> found = find(call.target());
    if (found.isEmpty()) {
      lose(answer);
      return;
    }
    MemberProcess callee = found.get();
    promises.onArrived(callee.id(), call.message());
    CompletableFuture<byte[]> result =
        callee.handle(call.callerId(), call.kind(), call.body().unsafeArray());
    if (call.kind() == CallKind.CHANGE_MEMBERS.code()) {
      membershipCalls.incrementAndGet();
      var _ = result.whenComplete((_, _) -> membershipCalls.decrementAndGet());
    }
    var _ = result.whenComplete((body, failure) -> reply(call, callee, body, failure, answer));
    if (call.type() == ConnectionType.RAFT) {
      callee.checkLog();
    }
  }

  private void reply(
      Call call,
      MemberProcess callee,
      byte @Nullable [] body,
      @Nullable Throwable failure,
      CompletableFuture<byte[]> answer) {
    Message message = body == null ? new Message.Other() : Message.reply(call.message(), body);
    if (failure != null && call.message().summary().isPresent()) {
      trace.add(callee + " fails the call: " + failure.getMessage());
    }
    Runnable lose = () -> lose(answer);
    Runnable arrive =
        failure == null ? () -> answer.complete(body) : () -> answer.completeExceptionally(failure);
    Lane lane = new Lane(new Link(callee.name(), call.caller().name()), call.type(), true);
    boolean isSent = announce(callee, call.caller(), message);
    send(new Packet(lane, message, isSent ? arrive : lose, lose), /* mayBeLate= */ true);
  }

  private boolean happens(double rate, Message message) {
    return rate > 0 && random.nextDouble() < (message.moment().isPresent() ? 3 * rate : rate);
  }

  /// A member recognizes a chunk that it has had, so only the copy of a dropped one is news to it.
  private boolean isDropped(Message message) {
    boolean isChunk = message instanceof Message.Chunk && !rates.equals(FaultRates.NONE);
    return isChunk ? random.nextInt(3) == 0 : happens(rates.drop(), message);
  }

  private boolean isLate(Message message) {
    boolean isPreVote = message instanceof Message.VoteReply reply && reply.request().getPreVote();
    return happens(isPreVote ? rates.slowElection() / 2 : rates.delay(), message);
  }

  private synchronized void send(Packet packet, boolean mayBeLate) {
    boolean isBlocked = blocked.contains(packet.lane().link());
    if (isBlocked && mayBeLate) {
      held.add(packet);
    } else if (isBlocked || isDropped(packet.message())) {
      drop(packet);
    } else if (mayBeLate && isLate(packet.message())) {
      deliverAfter(random.nextInt(MAX_DELAY_MILLIS), packet, "late ");
    } else {
      lanes
          .computeIfAbsent(
              packet.lane(), _ -> Executors.newSingleThreadExecutor(Thread.ofVirtual().factory()))
          .execute(() -> deliver(packet, ""));
    }
  }

  private void drop(Packet packet) {
    log(packet, "dropped ");
    Thread.startVirtualThread(packet.lose());
  }

  /// Uses a thread of its own, like a call on a former connection.
  private void deliverAfter(long millis, Packet packet, String fate) {
    Thread.startVirtualThread(
        () -> {
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
          deliver(packet, fate);
        });
  }

  private void deliver(Packet packet, String fate) {
    log(packet, fate);
    packet.arrive().run();
  }

  private void log(Packet packet, String fate) {
    Link link = packet.lane().link();
    packet
        .message()
        .summary()
        .ifPresent(text -> trace.add(link.from() + " > " + link.to() + ": " + fate + text));
  }

  private synchronized void repeat(Packet copy) {
    if (copy.message().summary().isPresent()) {
      copies.add(copy);
      if (copies.size() > MAX_COPIES) {
        copies.remove(random.nextInt(copies.size()));
      }
    }
    if (!(copy.message() instanceof Message.Chunk) && random.nextBoolean()) {
      deliverAfter(1L << random.nextInt(6), copy, "repeated ");
    }
  }

  /// Delivers a call again that may be from long ago. Snapshots are rare, so they are favored.
  synchronized void repeatOldCall() {
    List<Packet> chunks =
        copies.stream().filter(copy -> copy.message() instanceof Message.Chunk).toList();
    List<Packet> choice = !chunks.isEmpty() && random.nextInt(4) == 0 ? chunks : copies;
    if (!choice.isEmpty()) {
      deliverAfter(0, choice.get(random.nextInt(choice.size())), "repeated ");
    }
  }

  synchronized void block(String from, String to) {
    blocked.add(new Link(from, to));
  }

  /// Delivers the first entries that are held for a server, although the partition lasts.
  synchronized void leakEntriesTo(String server) {
    held.stream()
        .filter(packet -> packet.lane().link().to().equals(server))
        .filter(packet -> packet.message() instanceof Message.Append append && append.hasEntries())
        .findFirst()
        .ifPresent(
            packet -> {
              held.remove(packet);
              deliverAfter(0, packet, "held ");
            });
  }

  /// Ends all partitions. The held messages arrive in any order, or never.
  synchronized void unblock() {
    blocked.clear();
    double lost = random.nextDouble();
    for (Packet packet : held) {
      if (random.nextDouble() < lost) {
        drop(packet);
      } else {
        deliverAfter(random.nextInt(30), packet, "held ");
      }
    }
    held.clear();
  }

  /// Called when all members have closed.
  @Override
  public synchronized void close() {
    rates = new FaultRates(1, 0, 0, 0);
    lanes.values().forEach(ExecutorService::shutdown);
  }
}
