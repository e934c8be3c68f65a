package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The address changes of `docs/operations/high-availability.md`, with the built jar. All servers
/// use the same ports, each on a loopback address of its own.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class AddressChangeIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

  @TempDir private Path folder;
  private final List<JarProcess> started = new ArrayList<>();
  private final List<String> configMaps = new ArrayList<>();
  private int port;
  private int peerPort;

  private final class Server {
    private final String name;
    private final Path data;
    private String host = "";
    private Optional<JarProcess> process = Optional.empty();

    Server(String name, String directory) {
      this.name = name;
      this.data = folder.resolve(directory);
    }

    Server launch(String address, String... flags) throws IOException {
      host = address;
      List<String> words = new ArrayList<>(List.of("server", "--name=" + name));
      words.addAll(List.of("--data-dir=" + data, "--secure-port=" + port));
      words.addAll(List.of("--bind-address=" + host, "--advertise-address=" + host));
      words.add("--peer-port=" + peerPort);
      words.addAll(List.of(flags));
      started.add(
          JarProcess.start(
              JarProcess.java(),
              folder,
              JarServer.WITHOUT_CONTROLLERS,
              words.toArray(String[]::new)));
      process = Optional.of(started.getLast());
      return this;
    }

    Server join(String address, Server member) throws Exception {
      String[] token = member.run("member", "token").strip().split(" ", -1);
      return launch(address, "--join", member.url(), "--token", token[0], "--ca-hash", token[1])
          .awaitReady();
    }

    Server awaitReady() throws Exception {
      Polling.eventually(() -> !process().printed().isEmpty() || !process().process().isAlive());
      assertThat(process().printed()).as(process().complaints()).contains("ready at " + url());
      return this;
    }

    String url() {
      return "https://" + host + ":" + port;
    }

    JarProcess process() {
      return process.orElseThrow();
    }

    String run(String command, String subcommand) throws Exception {
      ProcessResult result = JarProcess.run(folder, command, subcommand, "--data-dir=" + data);
      assertThat(result.status()).as(result.err()).isZero();
      return result.out();
    }

    /// The client verifies that the certificate is valid for the address in the kubeconfig.
    ApiResponse send(String method, String path, String body) throws Exception {
      try (ApiClient admin = ApiClient.of(data.resolve("admin.kubeconfig"))) {
        return admin.send(method, path, "application/json", body);
      }
    }

    Set<String> endpoints() throws Exception {
      return send("GET", "/api/v1/namespaces/default/endpoints/kubernetes", "")
          .object()
          .items("subsets")
          .stream()
          .flatMap(subset -> ((ObjectValue) subset).items("addresses").stream())
          .map(address -> ((ObjectValue) address).text("ip").orElseThrow())
          .collect(Collectors.toSet());
    }

    void awaitLogged(String text) throws Exception {
      Polling.eventually(() -> process().complaints().contains(text));
    }
  }

  @BeforeEach
  void reservePorts() throws IOException {
    port = ReservedPorts.next();
    peerPort = ReservedPorts.next();
  }

  @AfterEach
  void killAll() throws IOException {
    for (JarProcess process : started) {
      process.close();
    }
  }

  /// Checks that each server takes a write and has all earlier ones, and that the member list and
  /// the Service `kubernetes` have the servers' addresses.
  private void assertServing(Server... servers) throws Exception {
    for (Server server : servers) {
      server.awaitReady();
      assertThat(server.data.resolve("admin.kubeconfig")).content().contains(server.url());
      String name = "written-" + configMaps.size() + "-x";
      server.send("POST", CONFIG_MAPS, "{\"metadata\":{\"name\":\"" + name + "\"}}").object();
      configMaps.add(name);
      assertThat(server.send("GET", CONFIG_MAPS, "").text()).contains(configMaps);
    }
    Set<String> hosts = Stream.of(servers).map(server -> server.host).collect(Collectors.toSet());
    Polling.eventually(() -> servers[0].endpoints().equals(hosts));
    assertThat(servers[0].run("member", "list"))
        .contains(hosts.stream().map(host -> host + ":" + peerPort).toList())
        .doesNotContain("unreachable");
  }

  @Test
  void oneServerMovesThenAllAndACopyIsRejected() throws Exception {
    Server a = new Server("a", "a").launch("127.0.0.11", "--init").awaitReady();
    assertThat(a.process().stop()).isZero();
    assertServing(a.launch("127.0.0.21"));
    Server b = new Server("b", "b").join("127.0.0.22", a);
    Server c = new Server("c", "c").join("127.0.0.13", a);

    assertThat(c.process().stop()).isZero();
    assertServing(a, b, c.launch("127.0.0.23"));

    List.of(a, b, c).forEach(server -> server.process().kill());
    a.launch("127.0.0.31");
    a.awaitLogged("b at 127.0.0.22:%d, c at 127.0.0.23:%d".formatted(peerPort, peerPort));
    String peers = "--peer-addresses=127.0.0.31,127.0.0.32,127.0.0.33";
    assertServing(a, b.launch("127.0.0.32", peers), c.launch("127.0.0.33", peers));

    assertThat(b.process().stop()).isZero();
    Server copy = new Server("b", "copy");
    try (Stream<Path> files = Files.walk(b.data)) {
      for (Path file : files.toList()) {
        Files.copy(
            file, copy.data.resolve(b.data.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    b.launch("127.0.0.32").awaitReady();
    assertThat(copy.launch("127.0.0.42").process().awaitExit(Duration.ofMinutes(2))).isNotZero();
    String duplicate = "the server at 127.0.0.42:" + peerPort + " is a duplicate";
    assertThat(copy.process().printed()).as("the ready line").isEmpty();
    assertThat(copy.process().complaints().lines().toList().getLast())
        .startsWith("binnacle: ")
        .contains("is already running at 127.0.0.32:" + peerPort, duplicate);
    for (Server server : List.of(a, b, c)) {
      server.awaitLogged(duplicate);
    }
    assertServing(a, b, c);
  }
}
