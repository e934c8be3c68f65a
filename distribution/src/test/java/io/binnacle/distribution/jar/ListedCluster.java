package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.distribution.server.Forwarder;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.tls.ClientTls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Servers that have `--servers` and a cluster secret. Each one's listed address is a forwarder, so
/// that a test can cut it off. Only [Server#post] and [Server#isReady] are thread-safe.
final class ListedCluster implements AutoCloseable {
  private static final Duration READY_WITHIN = Duration.ofMinutes(5);

  private final Path folder;
  private final List<String> flags;
  private final List<Server> servers = new CopyOnWriteArrayList<>();
  private final List<JarProcess> processes = new ArrayList<>();
  private final HttpClient probes;

  ListedCluster(Path folder, String... flags) throws Exception {
    this.folder = folder;
    this.flags = List.of(flags);
    this.probes =
        HttpClient.newBuilder().sslContext(ClientTls.unverifiedContext(Optional.empty())).build();
    DurableFile.writePrivate(secretFile(), newSecret());
    for (String name : List.of("a", "b", "c")) {
      add(name);
    }
  }

  static String newSecret() {
    byte[] secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    return Base64.getEncoder().encodeToString(secret) + "\n";
  }

  Path secretFile() {
    return folder.resolve("secret");
  }

  /// Adds a server to the list of those that start from now on.
  Server add(String name) throws IOException {
    servers.add(new Server(name));
    return servers.getLast();
  }

  List<Server> servers() {
    return servers;
  }

  final class Server {
    final String name;
    final Path data;
    final URI url;
    final Forwarder listedAddress;
    final int peerPort = ReservedPorts.next();
    private Optional<JarProcess> process = Optional.empty();

    /// Its `--servers`, unless that has all servers.
    Optional<List<Server>> listed = Optional.empty();

    private Server(String name) throws IOException {
      this.name = name;
      this.data = folder.resolve(name);
      this.url = URI.create("https://127.0.0.1:" + ReservedPorts.next());
      this.listedAddress = Forwarder.preferring(() -> List.of(url));
    }

    void start(String... more) throws IOException {
      List<String> words =
          new ArrayList<>(List.of("server", "--name=" + name, "--data-dir=" + data));
      words.addAll(List.of("--secure-port=" + url.getPort(), "--peer-port=" + peerPort));
      words.addAll(
          more.length == 0 ? List.of("--cluster-secret-file=" + secretFile()) : List.of(more));
      listed
          .orElse(servers)
          .forEach(
              each ->
                  words.add(
                      "--servers="
                          + each.name
                          + "="
                          + URI.create(each.listedAddress.address()).getAuthority()));
      words.addAll(flags);
      processes.add(
          JarProcess.start(
              JarProcess.java(),
              folder,
              JarServer.WITHOUT_CONTROLLERS,
              words.toArray(String[]::new)));
      process = Optional.of(processes.getLast());
    }

    /// Does what a service manager does, which gives up after an error in the configuration.
    void startIfStopped() throws IOException {
      if (!isRunning()) {
        if (process.isPresent()) {
          assertThat(process().process().exitValue()).as(log()).isNotEqualTo(2);
        }
        start();
      }
    }

    boolean isRunning() {
      return process.filter(started -> started.process().isAlive()).isPresent();
    }

    JarProcess process() {
      return process.orElseThrow();
    }

    String log() throws IOException {
      return process().complaints();
    }

    void awaitLogged(String text) throws Exception {
      Polling.eventually(READY_WITHIN, () -> log().contains(text));
    }

    void kill() {
      process.ifPresent(JarProcess::kill);
    }

    void wipe() throws IOException {
      kill();
      DurableDirectory.deleteTree(data);
    }

    /// Whether its current process has finished its startup.
    boolean hasStarted() throws IOException {
      return isRunning() && process().printed().contains("binnacle is ready");
    }

    boolean isReady() {
      return status("/readyz") == 200;
    }

    /// Returns the status of an anonymous request; 0 without a response.
    int status(String path) {
      try {
        HttpRequest request =
            HttpRequest.newBuilder(url.resolve(path)).timeout(Duration.ofSeconds(10)).build();
        return probes.send(request, BodyHandlers.discarding()).statusCode();
      } catch (IOException | InterruptedException e) {
        return 0;
      }
    }

    ApiResponse get(String path) throws SpiException {
      try (ApiClient admin = ApiClient.of(data.resolve("admin.kubeconfig"))) {
        return admin.get(path);
      }
    }

    ApiResponse post(String path, ObjectValue body) throws SpiException {
      try (ApiClient admin = ApiClient.of(data.resolve("admin.kubeconfig"))) {
        return admin.post(path, body);
      }
    }

    String run(String... command) throws Exception {
      return JarProcess.run(
              folder,
              Stream.concat(Stream.of(command), Stream.of("--data-dir=" + data))
                  .toArray(String[]::new))
          .out();
    }
  }

  /// Starts the servers that do not run, and waits until all are ready.
  void awaitReady() throws Exception {
    try {
      Polling.eventually(
          READY_WITHIN,
          () -> {
            boolean areReady = true;
            for (Server server : servers) {
              server.startIfStopped();
              areReady &= server.hasStarted();
            }
            return areReady && servers.stream().allMatch(Server::isReady);
          });
    } catch (AssertionError e) {
      StringBuilder message = new StringBuilder("the servers are not ready; their last lines:\n");
      for (Server server : servers) {
        List<String> lines = server.log().lines().toList();
        lines
            .subList(Math.max(0, lines.size() - 12), lines.size())
            .forEach(line -> message.append(server.name + ": " + line + "\n"));
      }
      throw new AssertionError(message + logs(), e);
    }
  }

  /// Returns the logs of all processes so far.
  String logs() throws IOException {
    StringBuilder text = new StringBuilder();
    for (JarProcess each : processes) {
      text.append("--- process ")
          .append(each.process().pid())
          .append('\n')
          .append(each.complaints());
    }
    return text.toString();
  }

  @Override
  public void close() throws IOException {
    for (JarProcess each : processes) {
      each.close();
    }
    for (Server server : servers) {
      server.listedAddress.close();
    }
    probes.shutdownNow();
  }
}
