package io.binnacle.compatibility.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A network namespace for each server, all joined by a bridge that the tests' own process is on.
///
/// A direction between two servers is cut by giving the sender a neighbour's address that nobody
/// has: packets vanish without a word, as on a broken network, in that direction alone, and the
/// tests still reach both servers.
final class ServerNetwork implements AutoCloseable {
  private static final int NETWORKS = 250;

  private final String prefix;
  private final String subnet;
  private final int servers;
  private final List<String> hardware = new ArrayList<>();

  private ServerNetwork(int number, int servers) {
    prefix = "bn" + number + "x";
    subnet = "10.219." + number + ".";
    this.servers = servers;
  }

  /// @throws IOException when this machine does not let us
  static ServerNetwork of(int servers) throws IOException {
    // Other runs on this machine have theirs.
    int number = (int) (ProcessHandle.current().pid() % NETWORKS) + 1;
    while (Files.exists(Path.of("/sys/class/net/bn" + number + "x"))) {
      number = number % NETWORKS + 1;
    }
    ServerNetwork network = new ServerNetwork(number, servers);
    try {
      network.build();
      return network;
    } catch (IOException e) {
      network.close();
      throw e;
    }
  }

  private void build() throws IOException {
    Shell.run("ip", "link", "add", prefix, "type", "bridge");
    Shell.run("ip", "link", "set", prefix, "up");
    Shell.run("ip", "addr", "add", bridgeAddress() + "/24", "dev", prefix);
    for (int server = 0; server < servers; server++) {
      String name = name(server);
      String mac = "02:bb:00:00:00:%02x".formatted(server + 1);
      hardware.add(mac);
      Shell.run("ip", "netns", "add", name);
      Shell.run(
          "ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "address", mac,
          "netns", name);
      Shell.run("ip", "link", "set", name, "master", prefix, "up");
      inside(server, "ip", "link", "set", "lo", "up");
      inside(server, "ip", "link", "set", "eth0", "up");
      inside(server, "ip", "addr", "add", address(server) + "/24", "dev", "eth0");
    }
    heal();
  }

  /// A name that no other server on this machine has.
  String name(int server) {
    return prefix + server;
  }

  String address(int server) {
    return subnet + (server + 1);
  }

  /// The address at which the servers reach the tests' own process.
  String bridgeAddress() {
    return subnet + "254";
  }

  /// What all addresses begin with, up to the last period.
  String subnet() {
    return subnet;
  }

  /// What a command begins with that runs as a server.
  List<String> commandPrefix(int server) {
    return List.of("ip", "netns", "exec", name(server));
  }

  /// Lets nothing more come from one server to another.
  void cut(int from, int to) throws IOException {
    neighbour(from, to, "02:dd:00:00:00:01");
  }

  /// Cuts a server off from all others, both ways.
  void isolate(int server) throws IOException {
    for (int other = 0; other < servers; other++) {
      if (other != server) {
        cut(server, other);
        cut(other, server);
      }
    }
  }

  /// Lets nothing pass to a server or from it, the tests' packets included, until [#plugIn].
  /// Neither the server nor others are told.
  void unplug(int server) throws IOException {
    Shell.run("ip", "link", "set", name(server), "nomaster");
  }

  void plugIn(int server) throws IOException {
    Shell.run("ip", "link", "set", name(server), "master", prefix);
  }

  void heal() throws IOException {
    for (int from = 0; from < servers; from++) {
      for (int to = 0; to < servers; to++) {
        if (from != to) {
          neighbour(from, to, hardware.get(to));
        }
      }
    }
  }

  private void neighbour(int from, int to, String mac) throws IOException {
    inside(
        from,
        "ip",
        "neigh",
        "replace",
        address(to),
        "lladdr",
        mac,
        "dev",
        "eth0",
        "nud",
        "permanent");
  }

  /// Runs a short command as a server, and returns what it printed.
  String inside(int server, String... command) throws IOException {
    List<String> all = new ArrayList<>(commandPrefix(server));
    all.addAll(List.of(command));
    return Shell.output(all.toArray(String[]::new));
  }

  @Override
  public void close() {
    for (int server = 0; server < servers; server++) {
      attempt("ip", "netns", "del", name(server));
    }
    attempt("ip", "link", "del", prefix);
  }

  private static void attempt(String... command) {
    try {
      Shell.run(command);
    } catch (IOException e) {
      // What was not built need not be torn down.
    }
  }
}
