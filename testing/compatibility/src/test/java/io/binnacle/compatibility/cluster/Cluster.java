package io.binnacle.compatibility.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The servers of one cluster, each in its own network.
final class Cluster implements AutoCloseable {
  private static final String SECURE_PORT = "6443";
  private static final String PEER_PORT = "7443";
  private static final String ETCD_PORT = "2379";
  private static final List<String> ETCD_API =
      List.of("--etcd-port", ETCD_PORT, "--etcd-bind-address", "0.0.0.0");

  private static final Duration LED_WITHIN = Duration.ofSeconds(60);
  private static final Pattern LEADER =
      Pattern.compile("\"name\":\"([^\"]+)\",\"role\":\"leader\"");

  private final List<Server> servers = new ArrayList<>();
  private final Optional<ServerNetwork> network;
  private Optional<ExternalDatabase> database = Optional.empty();

  private Cluster(Optional<ServerNetwork> network) {
    this.network = network;
  }

  /// A server alone.
  static Cluster ofOne(Path directory) throws Exception {
    Cluster cluster = new Cluster(Optional.empty());
    Path home = directory.resolve("n1");
    // On the port that it got first, also after a restart.
    cluster.servers.add(
        new Server(
            "n1",
            home,
            Server.Parts.none(),
            List.of(),
            List.of(
                "dev",
                "--store",
                "raft-mapdb",
                "--data-dir",
                home.resolve("data").toString(),
                "--secure-port",
                "0")));
    return cluster.started();
  }

  /// Several servers that are members of one group. Needs root.
  ///
  /// @param more arguments of every server
  static Cluster of(int size, Path directory, String... more) throws Exception {
    return on(network(size), size, directory, more);
  }

  /// Several servers that serve etcd's protocol too, on all addresses of their own networks.
  static Cluster withEtcd(int size, Path directory) throws Exception {
    return of(size, directory, ETCD_API.toArray(String[]::new));
  }

  /// As [#withEtcd], on the store `etcd` or `postgres`.
  static Cluster onDatabase(String store, int size, Path directory) throws Exception {
    ServerNetwork network = network(size);
    ExternalDatabase database;
    try {
      database = new ExternalDatabase(store, network, directory);
    } catch (AssertionError | Exception e) {
      network.close();
      throw e;
    }
    try {
      String[] flags =
          Stream.concat(ETCD_API.stream(), database.flags().stream()).toArray(String[]::new);
      Cluster cluster = on(network, size, directory, flags);
      cluster.database = Optional.of(database);
      return cluster;
    } catch (AssertionError | Exception e) {
      database.close();
      throw e;
    }
  }

  /// Several servers on the first hosts of a network, which the cluster closes.
  ///
  /// @param more arguments of every server
  static Cluster on(ServerNetwork network, int size, Path directory, String... more)
      throws Exception {
    return start(network, size, directory, Cluster::parts, more);
  }

  /// Several servers with room for much data. Their disks and clocks cannot be harmed. Needs root.
  static Cluster large(int size, Path directory, String... more) throws Exception {
    Server.Parts parts = new Server.Parts(Optional.empty(), Optional.empty(), 1536);
    return start(network(size), size, directory, (_, _) -> parts, more);
  }

  private interface PartsFactory {
    Server.Parts create(Path home, String name) throws IOException;
  }

  private static Cluster start(
      ServerNetwork network, int size, Path directory, PartsFactory factory, String... more)
      throws Exception {
    Cluster cluster = new Cluster(Optional.of(network));
    for (int i = 0; i < size; i++) {
      String name = "n" + (i + 1);
      Path home = directory.resolve(name);
      Server.Parts parts = factory.create(home, network.name(i));
      List<String> prefix = new ArrayList<>();
      // Control groups are out of sight where the network is another.
      parts.disk().ifPresent(disk -> prefix.addAll(disk.commandPrefix()));
      prefix.addAll(network.commandPrefix(i));
      parts.clock().ifPresent(clock -> prefix.addAll(clock.commandPrefix()));
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "server",
                  "--name",
                  name,
                  "--data-dir",
                  home.resolve("data").toString(),
                  "--bind-address",
                  network.address(i),
                  "--advertise-address",
                  network.address(i),
                  "--secure-port",
                  SECURE_PORT,
                  "--peer-port",
                  PEER_PORT));
      arguments.addAll(List.of(more));
      cluster.servers.add(new Server(name, home, parts, prefix, arguments));
    }
    return cluster.started();
  }

  private static Server.Parts parts(Path home, String name) throws IOException {
    Files.createDirectories(home);
    ServerClock clock = ServerClock.at(home.resolve("clock"));
    return new Server.Parts(
        Optional.of(ServerDisk.mount(home.resolve("data"), name)),
        Optional.of(clock),
        Server.Parts.SMALL_HEAP);
  }

  /// A network of so many hosts.
  static ServerNetwork network(int size) {
    try {
      return ServerNetwork.of(size);
    } catch (IOException e) {
      throw new AssertionError("network namespaces for the nodes need root and iproute2", e);
    }
  }

  private Cluster started() throws Exception {
    try {
      Server first = servers.getFirst();
      if (network.isEmpty()) {
        first.launch();
        first.awaitReady();
        return this;
      }
      first.launch("--init");
      first.awaitReady();
      for (Server server : servers.subList(1, servers.size())) {
        // A token lets one server join.
        server.launch(joining(first));
      }
      for (Server server : servers.subList(1, servers.size())) {
        server.awaitReady();
      }
      return this;
    } catch (AssertionError | Exception e) {
      close();
      throw e;
    }
  }

  /// What a server is told that is to join by another one.
  static String[] joining(Server by) throws Exception {
    String[] words = by.run("member", "token", "--data-dir", by.data().toString()).split(" ", -1);
    return new String[] {
      "--join", by.client().address(), "--token", words[0], "--ca-hash", words[1]
    };
  }

  List<Server> servers() {
    return List.copyOf(servers);
  }

  /// A new client for each server of a cluster that was made [#withEtcd]; none for a server alone.
  List<LeaseClient> leaseClients() throws IOException, GeneralSecurityException {
    List<LeaseClient> clients = new ArrayList<>();
    for (int i = 0; network.isPresent() && i < servers.size(); i++) {
      String address = "https://" + network.get().address(i) + ":" + ETCD_PORT;
      clients.add(new LeaseClient(address, Credentials.ofEtcd(servers.get(i).data())));
    }
    return clients;
  }

  /// The server that leads, as one of them says. Waits for it.
  Server leader() throws InterruptedException {
    long deadline = System.nanoTime() + LED_WITHIN.toNanos();
    while (true) {
      for (Server server : servers) {
        Matcher leader =
            LEADER.matcher(server.client().send("GET", "/binnacle/members", "").body());
        if (leader.find()) {
          return server(leader.group(1));
        }
      }
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("no leader within " + LED_WITHIN);
      }
      Thread.sleep(20);
    }
  }

  private Server server(String name) {
    return servers.stream().filter(server -> server.name().equals(name)).findFirst().orElseThrow();
  }

  /// The way the servers reach each other, when there are several.
  Optional<ServerNetwork> network() {
    return network;
  }

  /// The database that has the data; empty if the servers have it.
  Optional<ExternalDatabase> database() {
    return database;
  }

  @Override
  public void close() {
    servers.forEach(Server::close);
    database.ifPresent(ExternalDatabase::close);
    if (network.isPresent()) {
      network.get().close();
    }
  }
}
