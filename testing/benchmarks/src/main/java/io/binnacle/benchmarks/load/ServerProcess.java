package io.binnacle.benchmarks.load;

import static java.util.function.Predicate.not;

import io.binnacle.benchmarks.ServerSetup;
import io.binnacle.launcher.ServerJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs the server as a child process with a data directory of its own, and measures its processor
/// time, memory and disk space.
public final class ServerProcess implements ControlPlane {
  /// The arguments for a server that does only what kube-apiserver and etcd do.
  static final List<String> API_SERVER_ONLY =
      List.of("--controllers=-*", "--scheduler=false", "--nodes=0");

  static final Map<String, String> WITHOUT_USER_CACHE = Map.of("XDG_CACHE_HOME", "/dev/null");
  private static final Duration START_LIMIT = Duration.ofMinutes(5);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(15);
  private static final Duration TRAINING_LIMIT = Duration.ofMinutes(3);
  private static final Pattern READY = Pattern.compile("binnacle is ready at (\\S+) .*");

  private final ProcessBuilder command;
  private final Path directory;
  private RunningServer running;

  private ServerProcess(ProcessBuilder command, Path directory, RunningServer running) {
    this.command = command;
    this.directory = directory;
    this.running = running;
  }

  private record RunningServer(Process process, String address, Duration startTime) {}

  /// Starts `dev` and waits for its ready line. Its log goes to this process's error stream.
  ///
  /// @param serverArguments additional arguments of the server
  static ServerProcess start(ServerSetup setup, List<String> serverArguments) throws IOException {
    return start(java(setup.jar(), setup.jvmFlags()), setup.store(), serverArguments, Map.of());
  }

  /// Starts the server as on its first start, but without the process that would create an AOT
  /// cache during the measurement.
  static ServerProcess startWithoutAotCache(ServerSetup setup, List<String> serverArguments)
      throws IOException {
    return start(
        java(setup.jar(), setup.jvmFlags()), setup.store(), serverArguments, WITHOUT_USER_CACHE);
  }

  /// Starts the server as on its first start from an unpacked archive.
  static ServerProcess startFromArchive(Path archive, String store, List<String> serverArguments)
      throws IOException {
    return start(installed(archive), store, serverArguments, WITHOUT_USER_CACHE);
  }

  public static List<String> installed(Path archive) {
    return List.of(archive.resolve("bin/binnacle").toString());
  }

  /// Starts `server` with a new cluster.
  ///
  /// @param program the command `binnacle`
  public static ServerProcess startServer(List<String> program, List<String> flags)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "server",
                "--init",
                "--name=a",
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + UpstreamCluster.freePort()));
    arguments.addAll(flags);
    return start(program, arguments, WITHOUT_USER_CACHE);
  }

  @Override
  public String address() {
    return running.address();
  }

  /// Starts a cluster of `server` processes, with the commands that all releases have.
  ///
  /// @param program the command `binnacle`
  static ThreeServers three(
      List<String> program, List<String> serverArguments, ExecutorService threads)
      throws IOException, InterruptedException {
    ThreeServers cluster = new ThreeServers();
    List<ServerProcess> started = new ArrayList<>();
    try {
      for (String name : ThreeServers.NAMES) {
        List<String> arguments = new ArrayList<>(List.of("server", "--name=" + name));
        arguments.add("--peer-port=" + UpstreamCluster.freePort());
        arguments.add("--secure-port=" + UpstreamCluster.freePort());
        arguments.addAll(
            started.isEmpty() ? List.of("--init") : started.getFirst().joinFlags(program));
        arguments.addAll(serverArguments);
        ServerProcess server = start(program, arguments, WITHOUT_USER_CACHE);
        started.add(server);
        cluster.add(server, () -> server.isLeader(threads));
      }
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private List<String> joinFlags(List<String> program) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("member", "token", "--data-dir=" + directory.resolve("data")));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String[] token =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .strip()
            .split(" ", -1);
    if (process.waitFor() != 0) {
      throw new IOException("cannot create a token for a new member");
    }
    return List.of("--join=" + running.address(), "--token=" + token[0], "--ca-hash=" + token[1]);
  }

  private boolean isLeader(ExecutorService threads) throws IOException {
    try (ApiClient client = connect(threads)) {
      return metric(client.text("/metrics"), "binnacle_storage_is_leader\\S*") == 1;
    }
  }

  public static List<String> java(Path jar, List<String> jvmFlags) {
    List<String> command = new ArrayList<>(List.of(tool("java")));
    command.addAll(jvmFlags);
    command.addAll(List.of("-jar", jar.toString()));
    return command;
  }

  private static ServerProcess start(
      List<String> program,
      String store,
      List<String> serverArguments,
      Map<String, String> environment)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("dev", "--store", store, "--secure-port", "0"));
    arguments.addAll(serverArguments);
    return start(program, arguments, environment);
  }

  private static ServerProcess start(
      List<String> program, List<String> arguments, Map<String, String> environment)
      throws IOException {
    Path directory = Files.createTempDirectory("binnacle-load-");
    List<String> command = new ArrayList<>(program);
    command.addAll(arguments);
    command.add("--data-dir=" + directory.resolve("data"));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(environment);
    try {
      return new ServerProcess(builder, directory, launch(builder, START_LIMIT));
    } catch (IOException e) {
      delete(directory);
      throw e;
    }
  }

  /// Has a first server make the JVM's AOT cache if there is none, and waits for it. Otherwise the
  /// process that makes it would run beside the measurement.
  static void awaitAotCache(ServerSetup setup) throws IOException, InterruptedException {
    ServerSetup inMemory = new ServerSetup(setup.jar(), "memory", setup.jvmFlags());
    try (ServerProcess first = start(inMemory, API_SERVER_ONLY)) {
      Optional<Path> cache =
          first
              .option("-D" + ServerJvm.CACHE_PROPERTY + "=")
              .filter(not(String::isEmpty))
              .map(Path::of);
      Deadline.after(TRAINING_LIMIT).await(() -> cache.filter(Files::notExists).isEmpty());
      if (first.option("-XX:AOTCache=").isEmpty() && cache.filter(Files::exists).isEmpty()) {
        System.err.println("# Binnacle runs without an AOT cache");
      }
    }
  }

  /// Returns the value of an option that the server's JVM has.
  private Optional<String> option(String prefix) {
    return Stream.of(running.process().info().arguments().orElse(new String[0]))
        .filter(argument -> argument.startsWith(prefix))
        .map(argument -> argument.substring(prefix.length()))
        .findFirst();
  }

  private static RunningServer launch(ProcessBuilder command, Duration limit) throws IOException {
    long began = System.nanoTime();
    Process process = command.start();
    CompletableFuture<Void> timeout =
        CompletableFuture.runAsync(
            process::destroyForcibly,
            CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS));
    try {
      BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        Matcher ready = READY.matcher(line);
        if (ready.matches()) {
          return new RunningServer(
              process, ready.group(1), Duration.ofNanos(System.nanoTime() - began));
        }
      }
      throw new IOException("the server exited, or was not ready in " + limit.toSeconds() + " s");
    } finally {
      timeout.cancel(false);
    }
  }

  /// Starts the stopped server with the same data, on another port.
  void startAgain(Duration limit) throws IOException {
    running = launch(command, limit);
  }

  @Override
  public ApiClient connect(ExecutorService threads) {
    try {
      return new ApiClient(AdminTlsContext.of(kubeconfig()), running.address(), threads);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("cannot read " + kubeconfig(), e);
    }
  }

  public Path dataDirectory() {
    return directory.resolve("data");
  }

  private Path kubeconfig() {
    return dataDirectory().resolve("admin.kubeconfig");
  }

  @Override
  public Duration startTime() {
    return running.startTime();
  }

  @Override
  public double cpuMillis() {
    return ProcessUsage.cpuMillis(running.process());
  }

  @Override
  public double residentMebibytes() throws IOException {
    return ProcessUsage.residentMebibytes(running.process());
  }

  /// The heap in use right after a full collection, in MiB.
  double heapAfterCollection() throws IOException {
    return ProcessUsage.heapAfterCollection(running.process());
  }

  DiskUsage diskUsage() throws IOException {
    return DiskUsage.of(directory, running.process().pid());
  }

  /// The size of the keys and values in the store of the client's server, in MiB.
  static double storeMebibytes(ApiClient client) throws IOException {
    return metric(client.text("/metrics"), "binnacle_storage_used_bytes\\S*") / (1 << 20);
  }

  /// The bytes that the client's server has allocated on its heap so far.
  static double allocatedBytes(ApiClient client) throws IOException {
    String metrics = client.text("/metrics");
    // The counter lacks what was allocated since the last collection, which is still in eden.
    return metric(metrics, "jvm_gc_memory_allocated_bytes_total")
        + metric(metrics, "jvm_memory_used_bytes\\{.*(?:Eden|Young).*}");
  }

  /// @param series a regular expression for the name and the labels
  private static double metric(String metrics, String series) throws IOException {
    Matcher value = Pattern.compile("^" + series + " (\\S+)", Pattern.MULTILINE).matcher(metrics);
    if (!value.find()) {
      throw new IOException("/metrics has no " + series);
    }
    return Double.parseDouble(value.group(1));
  }

  /// Returns a tool of the JDK that runs this process, so that the jar's launcher need not start
  /// another Java.
  static String tool(String name) {
    return Path.of(System.getProperty("java.home", ""), "bin", name).toString();
  }

  @Override
  public void close() throws IOException {
    stop(STOP_LIMIT);
    delete(directory);
  }

  /// Sends SIGTERM. Returns false if the server had to be killed after the limit.
  boolean stop(Duration limit) {
    Process process = running.process();
    process.destroy();
    try {
      if (process.waitFor(limit)) {
        return true;
      }
      process.destroyForcibly().waitFor();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    return false;
  }

  public static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : (Iterable<Path>) files.sorted(Comparator.reverseOrder())::iterator) {
        Files.delete(file);
      }
    }
  }
}
