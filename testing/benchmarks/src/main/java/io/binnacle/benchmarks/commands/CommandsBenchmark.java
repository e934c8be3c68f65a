package io.binnacle.benchmarks.commands;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.ServerSetup;
import io.binnacle.benchmarks.commands.CommandsTable.Size;
import io.binnacle.benchmarks.load.ApiClient;
import io.binnacle.benchmarks.load.Deadline;
import io.binnacle.benchmarks.load.GeneratedConfigMaps;
import io.binnacle.benchmarks.load.Numbers;
import io.binnacle.benchmarks.load.ServerProcess;
import io.binnacle.benchmarks.load.UpstreamCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Times whole commands and their peers, and prints the slowest first.
public final class CommandsBenchmark {
  private static final String USAGE =
      """
      usage: commands [--upstream DIR] [--archive DIR | --jar FILE] [--server-flag FLAG]... [--store NAME]
                      [--only data,server,local,cluster] [--data 50Mi] [--runs 3]
      --data is the small size of the store. The large size is ten times that.
      """;

  private static final int LARGE_SCALE = 10;
  private static final Duration LOAD_LIMIT = Duration.ofMinutes(20);
  private static final Duration SETTLE_LIMIT = Duration.ofSeconds(30);
  private static final Duration SETTLE_INTERVAL = Duration.ofMillis(500);
  private static final double QUIET_CPU_MILLIS = 50;

  private final Options options;
  private final CommandsTable table = new CommandsTable();
  private final Map<String, String> variables = new HashMap<>();
  private boolean hasFailed;

  /// @param program the command `binnacle`
  record Options(
      Optional<Path> upstream,
      List<String> program,
      String store,
      List<CommandGroup> parts,
      long dataBytes,
      int runs) {
    static Options parse(String... arguments) {
      return Flags.parse(
          arguments,
          flags -> {
            ServerSetup server = flags.server();
            Set<String> only =
                flags.only(
                    Stream.of(CommandGroup.values()).map(CommandGroup::key).toArray(String[]::new));
            return new Options(
                flags.programs("--upstream", List.of("etcd", "etcdctl", "etcdutl")),
                flags
                    .path("--archive")
                    .map(ServerProcess::installed)
                    .orElseGet(() -> ServerProcess.java(server.jar(), server.jvmFlags())),
                server.store(),
                Stream.of(CommandGroup.values()).filter(part -> only.contains(part.key())).toList(),
                flags.bytes("--data", 50 << 20),
                flags.positive("--runs", 3));
          });
    }
  }

  /// The CPU milliseconds so far of the servers that do a part of the commands' work.
  private record Servers(DoubleSupplier binnacle, DoubleSupplier peer) {
    static final Servers NONE = new Servers(() -> 0, () -> 0);
  }

  private CommandsBenchmark(Options options) {
    this.options = options;
  }

  public static void main(String[] arguments) throws Exception {
    System.exit(
        run(Flags.parseOrExit(arguments, Options::parse, USAGE), System.out::println) ? 0 : 1);
  }

  /// Returns whether all commands have succeeded. The others are missing from the table.
  static boolean run(Options options, Consumer<String> out) throws Exception {
    CommandsBenchmark benchmark = new CommandsBenchmark(options);
    Path programs = Files.createTempDirectory("binnacle-programs-");
    try {
      benchmark.install(programs);
      benchmark.runParts();
    } finally {
      ServerProcess.delete(programs);
    }
    benchmark.table.lines().forEach(out);
    return !benchmark.hasFailed;
  }

  /// Puts `binnacle`, this JDK and upstream's programs on the scripts' `PATH`.
  private void install(Path programs) throws IOException {
    Path script = programs.resolve("binnacle");
    Files.writeString(
        script,
        options.program().stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "' ")
            .collect(Collectors.joining("", "#!/bin/sh\nexec ", "\"$@\"\n")));
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    List<String> path = new ArrayList<>();
    path.add(programs.toString());
    path.add(System.getProperty("java.home") + "/bin");
    options.upstream().ifPresent(directory -> path.add(directory.toString()));
    options.upstream().ifPresent(directory -> variables.put("UPSTREAM", directory.toString()));
    path.add("/usr/bin:/bin");
    variables.put("PATH", String.join(":", path));
  }

  private void runParts() throws Exception {
    for (CommandGroup part : options.parts()) {
      if (!part.needsServer()) {
        measure(part, Size.SMALL, Servers.NONE);
      }
    }
    List<CommandGroup> withServer =
        options.parts().stream().filter(CommandGroup::needsServer).toList();
    if (withServer.isEmpty()) {
      return;
    }
    List<String> flags =
        List.of("--store=" + options.store(), "--peer-port=" + UpstreamCluster.freePort());
    try (ServerProcess server = ServerProcess.startServer(options.program(), flags)) {
      variables.put("DATA", server.dataDirectory().toString());
      GeneratedConfigMaps objects = new GeneratedConfigMaps();
      fill(server, objects, options.dataBytes());
      measureWithServer(withServer, Size.SMALL, server);
      if (withServer.contains(CommandGroup.DATA)) {
        fill(server, objects, LARGE_SCALE * options.dataBytes());
        measureWithServer(List.of(CommandGroup.DATA), Size.LARGE, server);
      }
    }
  }

  private static void fill(ServerProcess server, GeneratedConfigMaps objects, long bytes)
      throws IOException, InterruptedException {
    int count = Math.toIntExact(bytes / GeneratedConfigMaps.OBJECT_BYTES);
    System.err.println("# filling the store with " + count + " ConfigMaps");
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        ApiClient client = server.connect(threads)) {
      Optional<String> failure = objects.create(client, count, Deadline.after(LOAD_LIMIT));
      if (failure.isPresent()) {
        throw new IOException("cannot fill the store: " + failure.get());
      }
    }
  }

  private void measureWithServer(List<CommandGroup> parts, Size size, ServerProcess server)
      throws IOException, InterruptedException {
    if (options.upstream().isEmpty()) {
      measureWhenQuiet(parts, size, new Servers(server::cpuMillis, () -> 0));
      return;
    }
    variables.put("ETCDCTL_ENDPOINTS", "http://127.0.0.1:" + UpstreamCluster.freePort());
    variables.put("ETCDCTL_COMMAND_TIMEOUT", "5m");
    try (EtcdProcess etcd = EtcdProcess.start(variables)) {
      etcd.awaitReady();
      measureWhenQuiet(parts, size, new Servers(server::cpuMillis, etcd::cpuMillis));
    }
  }

  private void measureWhenQuiet(List<CommandGroup> parts, Size size, Servers servers)
      throws IOException, InterruptedException {
    for (CommandGroup part : parts) {
      Deadline deadline = Deadline.after(SETTLE_LIMIT);
      double before;
      do {
        before = servers.binnacle().getAsDouble();
        Thread.sleep(SETTLE_INTERVAL);
      } while (servers.binnacle().getAsDouble() - before > QUIET_CPU_MILLIS
          && !deadline.hasPassed());
      measure(part, size, servers);
    }
  }

  /// The commands that run only once are in the last run, because they may leave a server busy.
  private void measure(CommandGroup part, Size size, Servers servers)
      throws IOException, InterruptedException {
    variables.put("SCALE", Integer.toString(size == Size.LARGE ? LARGE_SCALE : 1));
    for (int run = 1; run <= options.runs(); run++) {
      try (ScriptRunner shell = new ScriptRunner(variables)) {
        shell.run(part.preparation());
        for (TimedCommand command : part.commands()) {
          if (command.isRepeated() || run == options.runs()) {
            measure(command, size, shell, servers);
          }
        }
      }
    }
  }

  private void measure(TimedCommand command, Size size, ScriptRunner shell, Servers servers)
      throws InterruptedException {
    if (!has(command.programs())) {
      return;
    }
    try {
      CommandTime cost = cost(shell, command.line(), servers.binnacle());
      table.add(command.name(), size, /* isPeer= */ false, cost);
      String progress = "# " + command.name() + ": " + Numbers.number(cost.seconds()) + " s";
      Optional<TimedCommand.Peer> peer = command.peer().filter(found -> has(found.programs()));
      if (peer.isPresent()) {
        CommandTime peerCost = cost(shell, peer.get().line(), servers.peer());
        table.add(command.name(), size, /* isPeer= */ true, peerCost);
        progress += ", peer " + Numbers.number(peerCost.seconds()) + " s";
      }
      System.err.println(progress);
    } catch (IOException e) {
      hasFailed = true;
      System.err.println("# failed: " + e.getMessage());
    }
  }

  private boolean has(List<String> programs) {
    return programs.stream()
        .allMatch(
            program ->
                options.upstream().filter(in -> Files.exists(in.resolve(program))).isPresent());
  }

  private static CommandTime cost(ScriptRunner shell, String script, DoubleSupplier serverCpuMillis)
      throws IOException, InterruptedException {
    double before = serverCpuMillis.getAsDouble();
    return shell.run(script).plusCpuMillis(serverCpuMillis.getAsDouble() - before);
  }
}
