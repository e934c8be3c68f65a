package io.binnacle.benchmarks.failover;

import io.binnacle.benchmarks.load.ApiClient;
import java.util.concurrent.ExecutorService;
import io.binnacle.benchmarks.load.AdminTlsContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Runs the built jar as a server of a cluster, and sends it requests as the administrator. One
/// thread starts and kills the server; any thread may send requests.
final class ClusterServer implements AutoCloseable {
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long POLL_MILLIS = 20;
  private static final Pattern READY = Pattern.compile("binnacle is ready at (https://\\S+) ");
  private static final Pattern LEADER =
      Pattern.compile("\\{[^{}]*\"name\":\"([^\"]+)\"[^{}]*\"role\":\"leader\"");

  private final String name;
  private final Path directory;
  private final FailoverOptions options;
  private final List<String> arguments;
  private @Nullable Process process;
  private int starts;
  private volatile @Nullable Connection connection;

  private record Connection(HttpClient http, String address) {}

  ClusterServer(String name, Path directory, FailoverOptions options, int port, int peerPort) {
    this.name = name;
    this.directory = directory;
    this.options = options;
    this.arguments =
        List.of(
            "server",
            "--controllers=" + (options.hasPods() ? "*" : "-*"),
            "--scheduler=" + options.hasPods(),
            "--nodes=" + options.nodes(),
            "--name",
            name,
            "--data-dir",
            dataDirectory().toString(),
            "--secure-port",
            String.valueOf(port),
            "--peer-port",
            String.valueOf(peerPort));
  }

  String name() {
    return name;
  }

  private Path dataDirectory() {
    return directory.resolve("data");
  }

  String address() {
    return connection().address();
  }

  /// Returns an administrator's client with a connection of its own.
  ApiClient connect(ExecutorService threads) {
    return new ApiClient(connection().http().sslContext(), address(), threads);
  }

  /// Returns 0 if the server is not running.
  long cpuMillis() {
    return process == null ? 0 : process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
  }

  private Connection connection() {
    Connection current = connection;
    if (current == null) {
      throw new IllegalStateException(name + " was never ready");
    }
    return current;
  }

  private List<String> command(List<String> subcommand) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Xmx384m");
    command.addAll(options.jvmFlags());
    command.addAll(List.of("-jar", options.jar().toString()));
    command.addAll(subcommand);
    return command;
  }

  /// Starts the server and waits for its ready line.
  ///
  /// @param extraArguments additional arguments for this start only
  void start(String... extraArguments)
      throws IOException, InterruptedException, GeneralSecurityException {
    Files.createDirectories(directory);
    Path out = directory.resolve("out-" + ++starts + ".txt");
    List<String> allArguments = new ArrayList<>(arguments);
    allArguments.addAll(List.of(extraArguments));
    ProcessBuilder builder =
        new ProcessBuilder(command(allArguments))
            .redirectOutput(out.toFile())
            .redirectError(directory.resolve("log-" + starts + ".txt").toFile());
    if (options.hasPods()) {
      // Otherwise the process that creates an AOT cache could run during one of the few rounds.
      builder.environment().put("XDG_CACHE_HOME", "/dev/null");
    }
    Process started = builder.start();
    process = started;
    long deadline = System.nanoTime() + READY_TIMEOUT.toNanos();
    Matcher ready = READY.matcher(Files.readString(out));
    while (!ready.find()) {
      if (!started.isAlive() || System.nanoTime() - deadline > 0) {
        throw new IOException(name + " did not become ready; see " + directory);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      ready = READY.matcher(Files.readString(out));
    }
    HttpClient http =
        HttpClient.newBuilder()
            .sslContext(AdminTlsContext.of(dataDirectory().resolve("admin.kubeconfig")))
            .connectTimeout(TIMEOUT)
            .build();
    connection = new Connection(http, ready.group(1));
  }

  /// Starts the server as a new member of the cluster of another server.
  void join(ClusterServer member)
      throws IOException, InterruptedException, GeneralSecurityException {
    String[] token = member.createToken();
    start("--join", member.address(), "--token", token[0], "--ca-hash", token[1]);
  }

  /// Creates a token for a server that joins, and returns it with the hash of the cluster's CA.
  private String[] createToken() throws IOException, InterruptedException {
    Process tokenProcess =
        new ProcessBuilder(
                command(List.of("member", "token", "--data-dir", dataDirectory().toString())))
            .redirectError(directory.resolve("token.txt").toFile())
            .start();
    String output =
        new String(tokenProcess.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (tokenProcess.waitFor() != 0) {
      throw new IOException("no token; see " + directory);
    }
    return output.strip().split(" ", -1);
  }

  /// Returns the name of the leader that this server knows.
  Optional<String> leader() throws InterruptedException {
    Matcher leader = LEADER.matcher(send("GET", "/binnacle/members", "").body());
    return leader.find() ? Optional.of(leader.group(1)) : Optional.empty();
  }

  /// @param status 0 when no answer came
  record Answer(int status, String body, OptionalLong retryAfterSeconds) {}

  Answer send(String method, String path, String body) throws InterruptedException {
    Connection server = connection();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.address() + path))
            .timeout(TIMEOUT)
            .header("Accept", "application/json")
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> answer =
          server.http().send(request, HttpResponse.BodyHandlers.ofString());
      return new Answer(
          answer.statusCode(), answer.body(), answer.headers().firstValueAsLong("Retry-After"));
    } catch (IOException e) {
      return new Answer(0, String.valueOf(e), OptionalLong.empty());
    }
  }

  private Process running() throws IOException {
    if (process == null || !process.isAlive()) {
      throw new IOException(name + " has ended; see " + directory);
    }
    return process;
  }

  /// Sends a signal that Java cannot send, such as `STOP`.
  void signal(String signal) throws IOException, InterruptedException {
    String pid = Long.toString(running().pid());
    if (new ProcessBuilder("kill", "-" + signal, pid).inheritIO().start().waitFor() != 0) {
      throw new IOException("cannot send SIG" + signal + " to " + name);
    }
  }

  /// Sends SIGKILL, without waiting for the end of the process.
  void kill() {
    if (process != null) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  void awaitEnd() throws InterruptedException {
    if (process != null) {
      process.waitFor();
    }
  }

  @Override
  public void close() {
    kill();
  }
}
