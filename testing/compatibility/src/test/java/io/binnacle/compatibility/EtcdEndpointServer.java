package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The built jar serving etcd's protocol, at a port that it keeps when it starts again.
final class EtcdEndpointServer implements AutoCloseable {
  private final Path folder;
  private final EtcdEndpoint endpoint;
  private final List<String> arguments = new ArrayList<>();
  private Background process;

  private EtcdEndpointServer(Path folder, List<String> arguments, List<String> atFirst)
      throws IOException {
    this.folder = Files.createDirectories(folder);
    this.endpoint = new EtcdEndpoint(ReservedPorts.next(), data().resolve("pki/etcd"));
    this.arguments.addAll(arguments);
    this.arguments.addAll(List.of("--data-dir", data().toString()));
    this.arguments.addAll(List.of("--etcd-port", Integer.toString(endpoint.port())));
    this.process = launch(atFirst);
  }

  /// Starts a server alone, and waits until it serves.
  static EtcdEndpointServer alone(Path folder, String... more) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("dev", "--secure-port", "0"));
    arguments.addAll(List.of(more));
    return ready(folder, arguments, List.of());
  }

  /// Starts a server, and waits until it serves.
  ///
  /// @param atFirst more arguments for this start alone
  static EtcdEndpointServer ready(Path folder, List<String> arguments, List<String> atFirst)
      throws Exception {
    EtcdEndpointServer server = new EtcdEndpointServer(folder, arguments, atFirst);
    try {
      server.awaitReady();
      return server;
    } catch (AssertionError | Exception e) {
      server.close();
      throw e;
    }
  }

  private Background launch(List<String> more) throws IOException {
    List<String> words = new ArrayList<>(arguments);
    words.addAll(more);
    return Background.start(command(words), folder, JarServer.WITHOUT_CONTROLLERS);
  }

  private static List<String> command(List<String> words) {
    List<String> command = JarServer.shortLivedCommand();
    command.add(1, "-Xmx512m");
    command.addAll(words);
    return command;
  }

  private void awaitReady() throws Exception {
    process.awaitOutput("binnacle serves etcd at " + endpoint.url());
  }

  private Path data() {
    return folder.resolve("data");
  }

  EtcdEndpoint endpoint() {
    return endpoint;
  }

  Background process() {
    return process;
  }

  /// Runs a command of the jar on this server's data, and returns its standard output.
  String run(String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--data-dir", data().toString()));
    ProcessResult ended =
        ProcessResult.of(command(all), folder, Map.of(), "", Duration.ofMinutes(2));
    assertThat(ended.status()).as("%s: %s", all, ended.err()).isZero();
    return ended.out();
  }

  void kill() {
    process.close();
  }

  /// Starts servers that were killed again, and waits until all serve.
  static void revive(List<EtcdEndpointServer> servers) throws Exception {
    for (EtcdEndpointServer server : servers) {
      server.process = server.launch(List.of());
    }
    for (EtcdEndpointServer server : servers) {
      server.awaitReady();
    }
  }

  @Override
  public void close() {
    kill();
  }
}
