package io.binnacle.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.GoProgram;
import io.binnacle.compatibility.Tool;
import io.binnacle.compatibility.cluster.Probe.Outcome;
import io.binnacle.compatibility.cluster.ProbeProgram.Use;
import io.binnacle.compatibility.cluster.ServerClient.Answer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Clients reach three servers through the balancers of `examples/load-balancer`, and by a name
/// with three addresses. Then their server dies, or their balancer. Prints the figures of
/// `docs/operations/load-balancing.md`, and fails when a client that should recover does not.
@TestInstance(Lifecycle.PER_CLASS)
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class LoadBalancingIT {
  private static final int NODES = 3;
  private static final List<Integer> BALANCER_HOSTS = List.of(3, 4);
  private static final int CLIENT_HOST = 5;
  private static final String NAME = "api.example.com";
  private static final String BALANCER = "balancer";
  private static final String DNS = "DNS";

  private static final Duration WITHIN = Duration.ofSeconds(90);
  private static final Duration BETWEEN_WRITES = Duration.ofMillis(250);

  /// Longer than a balancer needs to notice a fault, so that requests meet all that follows it.
  private static final Duration OBSERVED_AT_LEAST = Duration.ofSeconds(10);

  private static final Duration OBSERVED_AFTER_KILL = Duration.ofSeconds(30);

  /// client-go sends a ping after 30 seconds, which the other balancer refuses.
  private static final Duration OBSERVED_WITHOUT_BALANCER = Duration.ofSeconds(45);

  /// client-go waits 15 seconds for the answer to that ping, and 10 for a new connection.
  private static final Duration OBSERVED_WITHOUT_NODE = Duration.ofSeconds(70);

  private final List<Balancer> balancers = new ArrayList<>();
  private final List<Probe> probes = new ArrayList<>();
  private Path directory = Path.of("unset");
  private Optional<Cluster> cluster = Optional.empty();
  private Optional<Server> writer = Optional.empty();
  private int written;

  @BeforeAll
  void begin(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path given) throws Exception {
    Stream.of("haproxy", "keepalived", "curl", "ss")
        .forEach(tool -> new Tool(tool, "the load balancers").require());
    directory = given;
    // Clients are built and installed now, while nothing else takes the processors.
    for (ProbeProgram program : ProbeProgram.values()) {
      program.command(given);
    }
    ServerNetwork network = Cluster.network(CLIENT_HOST + 1);
    String names = NAME + "," + Balancer.virtualAddress(network);
    cluster = Optional.of(Cluster.on(network, NODES, given, "--tls-san", names));
  }

  /// The tests share one cluster, for it takes long to begin.
  @AfterEach
  void repair() throws Exception {
    probes.forEach(Probe::close);
    probes.clear();
    balancers.forEach(Balancer::close);
    balancers.clear();
    for (int host = 0; host < CLIENT_HOST; host++) {
      network().plugIn(host);
    }
    for (Server server : servers()) {
      if (!server.alive()) {
        server.launch();
        server.awaitReady();
      }
      await(server.name() + " is ready", () -> server.client().send("GET", "/readyz", "").ok());
    }
  }

  @AfterAll
  void end() {
    cluster.ifPresent(Cluster::close);
  }

  @Test
  void kubeconfigHasAContextForEachServer() throws Exception {
    Server first = servers().getFirst();
    String file = Files.copy(first.kubeconfig(), directory.resolve("all.kubeconfig")).toString();
    first.run("kubeconfig", "add-nodes", file, "--data-dir", first.data().toString());
    String kubectl = GoProgram.KUBECTL.path().toString();
    for (Server server : servers()) {
      String context = "--context=admin@binnacle/" + server.name();
      assertThat(
              Shell.output(
                  kubectl, "--kubeconfig", file, context, "get", "--raw=/binnacle/members"))
          .contains("\"self\":\"" + server.name() + "\"");
    }
  }

  @Test
  void clientsFailOverFromKilledServer() throws Exception {
    int victim = follower();
    Balancer active = connectClients(victim, BALANCER, DNS);
    servers().get(victim).kill();
    active.useAllServers();
    observe("a node is killed", OBSERVED_AFTER_KILL, "DNS: fabric8");
  }

  @Test
  void clientsFailOverFromUnreachableServer() throws Exception {
    int victim = follower();
    Balancer active = connectClients(victim, BALANCER, DNS);
    network().unplug(victim);
    active.useAllServers();
    observe("a node falls silent", OBSERVED_WITHOUT_NODE, "DNS: ");
  }

  @Test
  void haproxyIsKilled() throws Exception {
    Balancer active = connectClients(follower(), BALANCER);
    active.killHaproxy();
    observe("HAProxy is killed", OBSERVED_AFTER_KILL);
    assertThat(active.hasVirtualAddress()).as("it keeps the virtual address").isFalse();
  }

  @Test
  void aBalancerFallsSilent() throws Exception {
    Balancer active = connectClients(follower(), BALANCER);
    network().unplug(active.host());
    // A watch that sends nothing does not learn that another balancer has the address.
    observe(
        "a balancer falls silent",
        OBSERVED_WITHOUT_BALANCER,
        "fabric8, watch",
        "Python, watch",
        "JavaScript, watch");
  }

  /// Starts the balancers and all clients, which connect to one server.
  ///
  /// @param ways [#BALANCER], [#DNS] or both
  /// @return the balancer that has the virtual address
  private Balancer connectClients(int server, String... ways) throws Exception {
    Path home = Files.createTempDirectory(directory, "run");
    for (int host : BALANCER_HOSTS) {
      balancers.add(new Balancer(network(), host, home.resolve("balancer" + host)));
    }
    await("one balancer has the virtual address", () -> activeBalancers().size() == 1);
    Balancer active = activeBalancers().getFirst();
    active.useOnly(server);
    List<String> prefix = onClientHost(home, server);
    String listed = write();
    for (ProbeProgram program : ProbeProgram.values()) {
      for (String way : ways) {
        Path own = Files.createDirectories(home.resolve(way));
        String host = way.equals(DNS) ? NAME : Balancer.virtualAddress(network());
        probes.add(new Probe(way, program, prefix, kubeconfig(own, host), own));
      }
      // One after the other: a client that is kept from running takes its first address for dead.
      awaitProbes(listed);
    }
    awaitProbes(write());
    assertThat(activeBalancers()).containsExactly(active);
    String connections = network().inside(CLIENT_HOST, "ss", "-Htn", "state", "established");
    for (int other = 0; other < NODES; other++) {
      if (other != server) {
        assertThat(connections).doesNotContain(network().address(other) + ":");
      }
    }
    return active;
  }

  /// What the command of a client begins with. Its hosts file has all servers under one name, this
  /// one first.
  private List<String> onClientHost(Path home, int first) throws IOException {
    String hosts =
        Stream.iterate(0, server -> server < NODES, server -> server + 1)
            .sorted(Comparator.comparing(server -> server != first))
            .map(server -> network().address(server) + " " + NAME + "\n")
            .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
    List<String> prefix = new ArrayList<>(network().commandPrefix(CLIENT_HOST));
    prefix.addAll(
        List.of("unshare", "--mount", "sh", "-c", "mount --bind $0 /etc/hosts && exec \"$@\""));
    prefix.add(Files.writeString(home.resolve("hosts"), hosts).toString());
    return prefix;
  }

  private Path kubeconfig(Path home, String host) throws IOException {
    Path file = home.resolve("kubeconfig");
    if (!Files.exists(file)) {
      String admin = Files.readString(servers().getFirst().kubeconfig());
      Files.writeString(
          file, admin.replaceAll("server: \\S+", "server: https://" + host + ":6443"));
    }
    return file;
  }

  /// Writes until every client has recovered or ended, or the time is over. Prints what became of
  /// each.
  ///
  /// @param mayStayBroken parts of the names of those that need not recover; kubectl's watch never
  ///   does
  private void observe(String fault, Duration atMost, String... mayStayBroken) throws Exception {
    long began = System.nanoTime();
    List<String> names = new ArrayList<>(List.of(write()));
    Duration passed;
    do {
      Thread.sleep(BETWEEN_WRITES);
      names.add(write());
      passed = Duration.ofNanos(System.nanoTime() - began);
    } while (passed.compareTo(OBSERVED_AT_LEAST) < 0
        || (passed.compareTo(atMost) < 0 && !allSettled(began, names.getFirst())));

    Map<String, Outcome> outcomes = new TreeMap<>();
    List<Probe> watching = new ArrayList<>();
    for (Probe probe : probes) {
      for (Use use : probe.uses()) {
        Outcome outcome = probe.outcome(use, began, names.getFirst());
        outcomes.put(probe.name(use), outcome);
        if (use == Use.WATCH && outcome.recovered()) {
          watching.add(probe);
        }
      }
    }
    System.out.printf("%s, observed for %d s:%n", fault, passed.toSeconds());
    outcomes.forEach((name, outcome) -> System.out.printf("  %-50s %s%n", name, outcome.text()));

    for (Probe probe : watching) {
      await(probe + " has missed nothing", () -> probe.missed(names).isEmpty());
    }
    outcomes.values().removeIf(Outcome::recovered);
    assertThat(outcomes.keySet())
        .as("clients that did not recover; logs in %s", directory)
        .filteredOn(name -> !name.endsWith("kubectl, watch"))
        .filteredOn(name -> Stream.of(mayStayBroken).noneMatch(name::contains))
        .isEmpty();
  }

  private boolean allSettled(long fault, String firstAfter) {
    return probes.stream()
        .filter(probe -> !probe.ended())
        .allMatch(
            probe ->
                probe.uses().stream()
                    .allMatch(use -> probe.outcome(use, fault, firstAfter).recovered()));
  }

  private void awaitProbes(String configMap) throws Exception {
    for (Probe probe : probes) {
      await(
          probe + " works",
          () -> {
            assertThat(probe.ended()).as("%s has ended; logs in %s", probe, directory).isFalse();
            return probe.works(configMap);
          });
    }
  }

  private List<Balancer> activeBalancers() throws IOException {
    List<Balancer> active = new ArrayList<>();
    for (Balancer balancer : balancers) {
      if (balancer.hasVirtualAddress()) {
        active.add(balancer);
      }
    }
    return active;
  }

  /// Creates a ConfigMap, and returns its name.
  private String write() {
    written++;
    String name = "write-" + written;
    Answer answer = writer.orElseThrow().client().create(name, name);
    assertThat(answer.ok()).as("%s", answer).isTrue();
    return name;
  }

  /// Chooses a follower to be harmed, so that the figures have no election in them, and the leader
  /// to take the writes.
  private int follower() throws InterruptedException {
    writer = Optional.of(cluster.orElseThrow().leader());
    return (servers().indexOf(writer.get()) + 1) % NODES;
  }

  private List<Server> servers() {
    return cluster.orElseThrow().servers();
  }

  private ServerNetwork network() {
    return cluster.orElseThrow().network().orElseThrow();
  }

  private void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + WITHIN.toNanos();
    while (!condition.call()) {
      assertThat(System.nanoTime() - deadline).as("%s; logs in %s", what, directory).isNegative();
      Thread.sleep(100);
    }
  }
}
