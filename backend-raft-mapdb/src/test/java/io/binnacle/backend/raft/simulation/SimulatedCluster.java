package io.binnacle.backend.raft.simulation;

import io.binnacle.backend.raft.TestMembers;
import io.binnacle.backend.raft.peer.MemberInternals;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.files.DurableDirectory;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The servers of a schedule, named by single letters. Starts them, and starts them again after a
/// crash. Used by the schedule's thread; any thread may look at the processes.
final class SimulatedCluster implements AutoCloseable {
  private final Path directory;
  private final Random random;
  private final Trace trace;
  private final Promises promises;
  private final CommittedLog committed;
  private final SimulatedNetwork network;
  private final LogLimits limits;
  private final Map<String, Server> servers = new ConcurrentSkipListMap<>();
  private final List<Thread> closing = new ArrayList<>();
  private char nextName = 'a';
  private int runs;

  private static final class Server {
    private final MemberProcess.Address address;
    private volatile MemberProcess process;

    /// The directory for the next run, once the crashed one was copied.
    private Optional<Path> remains = Optional.empty();

    private boolean isJoining = true;
    private boolean isDamaged;
    private String id = "";

    Server(MemberProcess.Address address, MemberProcess process) {
      this.address = address;
      this.process = process;
    }
  }

  SimulatedCluster(Path directory, Random random, Trace trace) {
    this.directory = directory;
    this.random = random;
    this.trace = trace;
    this.promises = new Promises(trace);
    this.committed = new CommittedLog(trace);
    this.network = new SimulatedNetwork(new Random(random.nextLong()), trace, promises);
    this.limits =
        new LogLimits(
            random.nextInt(3) == 0 ? 1000 : 8 << random.nextInt(3), 1024 << random.nextInt(4));
  }

  SimulatedNetwork network() {
    return network;
  }

  /// Returns the last process of each server, which may have crashed.
  List<MemberProcess> processes() {
    return servers.values().stream().map(server -> server.process).toList();
  }

  /// Returns the member that leads in the newest term.
  Optional<MemberProcess> leader() {
    return processes().stream()
        .filter(process -> process.member().filter(RaftMember::isLeader).isPresent())
        .max(Comparator.comparing(process -> status(process).map(RaftStatus::term).orElse(0L)));
  }

  static Optional<RaftStatus> status(MemberProcess process) {
    return process.member().map(member -> new RaftStatus(MemberInternals.division(member)));
  }

  /// Returns whether a new or damaged server has not finished its join.
  boolean isAnyJoining() {
    return servers.values().stream().anyMatch(server -> server.isJoining);
  }

  void found() {
    add(new Entrance.Init(), Map.of());
  }

  /// Starts three servers that are the first voters, as `--servers` does.
  void foundTogether() {
    Map<String, String> addresses = new TreeMap<>();
    Map<String, String> ids = new TreeMap<>();
    for (String name : List.of("a", "b", "c")) {
      addresses.put(name, MemberProcess.Address.of(name));
      ids.put(name, "%s-%08x".formatted(name, random.nextInt()));
    }
    Entrance entrance =
        new Entrance.Join(UUID.randomUUID().toString(), addresses, /* learner= */ false);
    ids.keySet().forEach(_ -> add(entrance, ids));
  }

  void join(UUID cluster, boolean learner) {
    Map<String, String> addresses = new TreeMap<>();
    servers.keySet().forEach(name -> addresses.put(name, MemberProcess.Address.of(name)));
    add(new Entrance.Join(cluster.toString(), addresses, learner), Map.of());
  }

  private void add(Entrance entrance, Map<String, String> founders) {
    String name = String.valueOf(nextName++);
    trace.add(name + " starts as a new server");
    MemberProcess.Address address = new MemberProcess.Address(name, entrance, founders);
    servers.put(name, new Server(address, start(name, nextDirectory(name), address)));
  }

  private Path nextDirectory(String name) {
    try {
      return Files.createDirectories(directory.resolve(name + runs++));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private MemberProcess start(String name, Path files, MemberProcess.Address address) {
    MemberProcess process =
        new MemberProcess(name, new SimulatedDisk(files), network, promises, committed);
    // A leader with a longer timeout than the others goes on for a while after they replace it.
    Duration timeout = Duration.ofMillis(random.nextInt(5) == 0 ? 200 : 60 + random.nextInt(30));
    process.start(TestMembers.settings(limits, timeout), address);
    return process;
  }

  /// Copies the files of crashed servers, and checks that no server has failed by itself.
  void inspect() throws IOException {
    for (Server server : List.copyOf(servers.values())) {
      MemberProcess process = server.process;
      if (isRemoved(process)) {
        trace.add(process + " was removed, and stops");
        servers.remove(process.name());
        process.crash();
        closeInBackground(server);
        continue;
      }
      process.failure().ifPresent(failure -> onFailure(server, failure));
      if (process.isListening() && !process.id().equals(server.id)) {
        if (!server.id.isEmpty() && !server.isDamaged) {
          trace.violation("lost in a crash: " + process + " had to rejoin: " + damageOf(process));
        }
        server.id = process.id();
      }
      if (process.hasStarted()
          && process.member().filter(member -> member.diagnostics().hasCaughtUp()).isPresent()) {
        server.isJoining = false;
        server.isDamaged = false;
      }
      if (process.hasCrashed() && server.remains.isEmpty()) {
        copyRemains(server);
      }
    }
  }

  /// Returns the notes that a member has written about its damaged files.
  private static List<String> damageOf(MemberProcess process) throws IOException {
    List<String> notes = new ArrayList<>();
    for (Path incident : DurableDirectory.list(process.disk().directory().resolve("damaged"))) {
      notes.addAll(Files.readAllLines(incident.resolve("reason.txt")));
    }
    return notes;
  }

  private boolean isRemoved(MemberProcess process) {
    return !Objects.requireNonNull(servers.get(process.name())).isDamaged
        && processes().stream()
            .flatMap(other -> other.member().stream())
            .anyMatch(other -> other.stateMachine().registry().removed().contains(process.id()));
  }

  private void onFailure(Server server, Throwable failure) {
    // The service manager restarts a damaged server that finds no quorum in time. It does the same
    // with one that learns of its removal before the schedule does.
    if (failure instanceof StorageException known
        && ((server.isDamaged && known.reason() == StorageException.Code.CORRUPT)
            || String.valueOf(known.getMessage()).endsWith("removed from the cluster"))) {
      server.process.crash();
    } else {
      trace.violation("server failed: " + server.process + ": " + failure);
    }
  }

  private void copyRemains(Server server) throws IOException {
    MemberProcess process = server.process;
    Path remains = nextDirectory(process.name());
    boolean losesPower = random.nextBoolean();
    trace.add(process + (losesPower ? " has lost power" : " was killed"));
    process.disk().copyTo(remains, losesPower);
    closeInBackground(server);
    server.remains = Optional.of(remains);
    if (!losesPower) {
      processes().forEach(other -> other.onDisconnected(process.id()));
    }
  }

  private void closeInBackground(Server server) {
    if (server.remains.isPresent()) {
      return;
    }
    MemberProcess process = server.process;
    closing.add(
        Thread.ofPlatform()
            .daemon()
            .name(process.id())
            .start(
                () -> {
                  try {
                    process.close();
                  } catch (IOException | InterruptedException e) {
                    trace.violation("server failed: " + process + " cannot be closed: " + e);
                  }
                }));
  }

  /// Crashes a server and deletes its log, so that it has to rejoin.
  void damage(MemberProcess process) throws IOException {
    Server server = Objects.requireNonNull(servers.get(process.name()));
    server.process.crash();
    if (server.remains.isEmpty()) {
      copyRemains(server);
    }
    trace.add(process + " has lost its log");
    DurableDirectory.deleteTree(MemberIdentity.logDirectory(server.remains.orElseThrow()));
    server.isDamaged = true;
    server.isJoining = true;
  }

  void restartCrashed() {
    servers.forEach(
        (name, server) ->
            server.remains.ifPresent(
                files -> {
                  trace.add(name + " starts");
                  server.remains = Optional.empty();
                  server.process = start(name, files, server.address);
                }));
  }

  private static String threadsOf(String id) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> thread.getKey().getName().startsWith(id))
        .map(
            thread ->
                thread.getKey().getName()
                    + " "
                    + Stream.of(thread.getValue())
                        .filter(frame -> !frame.getClassName().startsWith("j"))
                        .limit(4)
                        .toList())
        .collect(Collectors.joining("\n"));
  }

  /// Describes what each member knows.
  String describe() {
    return processes().stream()
        .map(
            process ->
                process
                    + ": "
                    + process
                        .member()
                        .map(member -> MemberInternals.division(member).toString())
                        .orElse("down"))
        .collect(Collectors.joining("\n"));
  }

  /// Waits until the threads of all members have ended, which takes seconds but little CPU time.
  @Override
  public void close() throws IOException {
    processes().forEach(MemberProcess::crash);
    servers.values().forEach(this::closeInBackground);
    network.unblock();
    try {
      for (Thread thread : closing) {
        if (!thread.join(Duration.ofSeconds(40))) {
          trace.violation("deadlock: a member cannot be closed\n" + threadsOf(thread.getName()));
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      network.close();
    }
    DurableDirectory.deleteTree(directory);
  }
}
