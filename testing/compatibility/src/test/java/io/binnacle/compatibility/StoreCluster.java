package io.binnacle.compatibility;

import io.binnacle.testing.ReservedPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Three servers that serve the store alone: `n1`, `n2` and `n3`.
final class StoreCluster implements AutoCloseable {
  private static final int SIZE = 3;
  private static final Pattern LEADS =
      Pattern.compile("\"MemberID\" : (\\d+)\n.*\"Leader\" : \\1\n", Pattern.DOTALL);

  private final Path folder;
  private final List<EtcdEndpointServer> servers = new ArrayList<>();

  private StoreCluster(Path folder) {
    this.folder = folder;
  }

  /// Starts the servers, and waits until all serve.
  static StoreCluster ready(Path folder) throws Exception {
    StoreCluster cluster = new StoreCluster(folder);
    try {
      cluster.start();
      return cluster;
    } catch (AssertionError | Exception e) {
      cluster.close();
      throw e;
    }
  }

  private void start() throws Exception {
    int firstPort = ReservedPorts.next();
    add(firstPort, List.of("--init"));
    while (servers.size() < SIZE) {
      String[] token = servers.getFirst().run("member", "token").strip().split(" ", -1);
      String first = "https://127.0.0.1:" + firstPort;
      add(0, List.of("--join", first, "--token", token[0], "--ca-hash", token[1]));
    }
  }

  private void add(int securePort, List<String> entrance) throws Exception {
    String name = "n" + (servers.size() + 1);
    List<String> arguments =
        List.of(
            "server",
            "--store-only",
            "--name=" + name,
            "--secure-port=" + securePort,
            "--peer-port=" + ReservedPorts.next());
    servers.add(EtcdEndpointServer.ready(folder.resolve(name), arguments, entrance));
  }

  List<EtcdEndpointServer> servers() {
    return List.copyOf(servers);
  }

  List<EtcdEndpoint> endpoints() {
    return servers.stream().map(EtcdEndpointServer::endpoint).toList();
  }

  /// Waits until a server says that it leads. All have to run.
  EtcdEndpointServer leader() throws Exception {
    List<EtcdEndpointServer> found = new ArrayList<>();
    servers.getFirst().process().await("a leader", () -> leading().map(found::add).isPresent());
    return found.getFirst();
  }

  private Optional<EtcdEndpointServer> leading() throws Exception {
    for (EtcdEndpointServer server : servers) {
      String status = new Etcdctl(server.endpoint(), folder).run("endpoint", "status", "-w=fields");
      if (LEADS.matcher(status).find()) {
        return Optional.of(server);
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    servers.forEach(EtcdEndpointServer::close);
  }
}
