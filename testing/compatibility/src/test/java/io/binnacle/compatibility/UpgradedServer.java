package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/// A server whose jar is exchanged between starts. It keeps its command line, ports and data.
final class UpgradedServer implements AutoCloseable {
  private static final Duration WITHIN = Duration.ofMinutes(3);
  private static final Map<String, String> ENVIRONMENT = Map.of("BINNACLE_FAST_START", "false");

  private final String name;
  private final Path home;
  private final int port;
  private final List<String> commandLine = new ArrayList<>();
  private Optional<Background> server = Optional.empty();
  private Optional<Path> jar = Optional.empty();

  /// @param words the command and its flags, without data directory and port
  UpgradedServer(Path folder, String name, String... words) throws IOException {
    this.name = name;
    this.home = Files.createDirectory(folder.resolve(name));
    this.port = ReservedPorts.next();
    commandLine.addAll(List.of(words));
    commandLine.addAll(List.of("--data-dir=data", "--secure-port=" + port));
  }

  /// Returns a server of a cluster, which needs `--init` or [#joinBy] before its first start.
  static UpgradedServer member(Path folder, String name, String... flags) throws IOException {
    UpgradedServer node =
        new UpgradedServer(
            folder, name, "server", "--name=" + name, "--peer-port=" + ReservedPorts.next());
    node.addFlags(flags);
    return node;
  }

  /// Adds flags for all later starts.
  void addFlags(String... flags) {
    commandLine.addAll(List.of(flags));
  }

  void joinBy(UpgradedServer member) throws Exception {
    String[] token = member.run(member.jar(), "member", "token").strip().split(" ", -1);
    addFlags("--join=" + member.address(), "--token=" + token[0], "--ca-hash=" + token[1]);
  }

  String name() {
    return name;
  }

  String address() {
    return "https://127.0.0.1:" + port;
  }

  Path data() {
    return home.resolve("data");
  }

  /// The jar of the last start.
  Path jar() {
    return jar.orElseThrow();
  }

  /// Starts the server and waits for its ready line.
  void start(Path newJar, String... moreFlags) throws Exception {
    launch(newJar, moreFlags).awaitOutput("binnacle is ready at");
  }

  private Background launch(Path newJar, String... moreFlags) throws IOException {
    List<String> command = java(newJar);
    command.addAll(commandLine);
    command.addAll(List.of(moreFlags));
    Background started = Background.start(command, home, ENVIRONMENT);
    jar = Optional.of(newJar);
    server = Optional.of(started);
    return started;
  }

  /// Stops the server by SIGTERM.
  void stop() throws Exception {
    Background running = server.orElseThrow();
    running.process().destroy();
    assertThat(running.awaitEnd()).as(running.printed()).isZero();
  }

  /// Stops the server by SIGKILL.
  void kill() throws Exception {
    Background running = server.orElseThrow();
    running.process().destroyForcibly();
    running.awaitEnd();
  }

  void awaitOutput(String text) throws Exception {
    server.orElseThrow().awaitOutput(text);
  }

  /// Runs a command of a jar against this server, and returns its output. It must succeed.
  String run(Path commandJar, String... words) throws Exception {
    ProcessResult ended = tryRun(commandJar, words);
    assertThat(ended.status()).as("%s: %s%s", List.of(words), ended.out(), ended.err()).isZero();
    return ended.out();
  }

  /// Runs a command of a jar against this server.
  ProcessResult tryRun(Path commandJar, String... words) throws Exception {
    List<String> command = java(commandJar);
    command.addAll(List.of(words));
    command.add("--data-dir=data");
    return ProcessResult.of(command, home, ENVIRONMENT, "", WITHIN);
  }

  /// Returns what `status` of the built jar reports.
  Map<String, Object> status() throws Exception {
    return new Yaml().load(run(JarServer.jar(), "status", "-o", "json"));
  }

  /// Returns the versions that [#status] shows, by member, once it knows that many. It leaves out
  /// the version of a member that takes more than a second to respond.
  Map<String, String> versions(int count) throws Exception {
    Map<String, String> versions = new LinkedHashMap<>();
    Polling.eventually(
        Duration.ofMinutes(2),
        () -> {
          versions.clear();
          for (Object item : (List<?>) status().getOrDefault("members", List.of())) {
            if (item instanceof Map<?, ?> member && member.get("version") instanceof String known) {
              versions.put(String.valueOf(member.get("name")), known);
            }
          }
          return versions.size() == count;
        });
    return versions;
  }

  /// Runs kubectl against this server.
  ProcessResult kubectl(String input, String... words) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                GoProgram.KUBECTL.path().toString(),
                "--kubeconfig=data/admin.kubeconfig",
                "--cache-dir=" + Files.createTempDirectory(home, "cache")));
    command.addAll(List.of(words));
    return ProcessResult.of(command, home, Map.of(), input, WITHIN);
  }

  /// Runs kubectl against this server, and returns its output. It must succeed.
  String kubectlOutput(String input, String... words) throws Exception {
    ProcessResult ended = kubectl(input, words);
    assertThat(ended.status()).as(ended.err()).isZero();
    return ended.out();
  }

  /// Makes the store write a snapshot, and returns the name of its file.
  String takeSnapshot() throws Exception {
    List<String> before = snapshots();
    run(jar(), "defragment");
    server.orElseThrow().await("a snapshot", () -> !before.containsAll(snapshots()));
    return snapshots().getLast();
  }

  void awaitPurgeOfFirstLogFile() throws Exception {
    server
        .orElseThrow()
        .await("a purge of the log", () -> raftFiles("current", "log_0-.*").isEmpty());
  }

  /// Returns the names of the store's snapshots, which are their places in the log, oldest first.
  List<String> snapshots() throws IOException {
    return raftFiles("sm", "snapshot-.*\\.mapdb");
  }

  private List<String> raftFiles(String directory, String namePattern) throws IOException {
    Path group;
    try (Stream<Path> groups = Files.list(data().resolve("store/log"))) {
      group = groups.findFirst().orElseThrow();
    }
    try (Stream<Path> files = Files.list(group.resolve(directory))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.matches(namePattern))
          .sorted()
          .toList();
    }
  }

  private static List<String> java(Path jar) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JarServer.SHORT_LIVED);
    command.addAll(List.of("-Xmx512m", "-jar", jar.toString()));
    return command;
  }

  @Override
  public void close() {
    server.ifPresent(Background::close);
  }
}
