package io.binnacle.compatibility.cluster;

import io.binnacle.distribution.server.ExternalStores;
import io.binnacle.testing.EtcdCluster;
import io.binnacle.testing.PostgresServer;
import io.binnacle.testing.TcpRelay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.StringJoiner;

/// PostgreSQL, or three etcd members, as the store of a cluster. They listen on the loopback
/// address, so the servers reach them through relays on the bridge of their network.
final class ExternalDatabase implements AutoCloseable {
  private static final int ETCD_MEMBERS = 3;

  private final InetAddress bridge;
  private final List<TcpRelay> relays = new ArrayList<>();
  private final List<String> flags = new ArrayList<>();

  /// Empty for PostgreSQL.
  private final Optional<EtcdCluster> etcd;

  private OptionalInt pausedMember = OptionalInt.empty();
  private boolean hasPostgresCrashed;

  /// @param store `etcd` or `postgres`
  ExternalDatabase(String store, ServerNetwork network, Path directory) throws Exception {
    bridge = InetAddress.ofLiteral(network.bridgeAddress());
    if (store.equals("etcd")) {
      etcd = Optional.of(EtcdCluster.start(directory.resolve("etcd"), ETCD_MEMBERS));
      StringJoiner servers = new StringJoiner(",");
      for (String url : etcd.get().urls()) {
        servers.add("http://" + relayTo(URI.create(url).getPort()));
      }
      flags.add("--etcd-servers=" + servers);
    } else {
      etcd = Optional.empty();
      int port = PostgresServer.shared().port();
      String section = ExternalStores.newSection(store).replace("127.0.0.1:" + port, relayTo(port));
      flags.add("--store=" + store);
      flags.add("--config=" + ExternalStores.configuration(directory, Map.of(store, section)));
    }
  }

  private String relayTo(int port) throws IOException {
    relays.add(new TcpRelay(bridge, port));
    return bridge.getHostAddress() + ":" + relays.getLast().port();
  }

  /// The flags of each server.
  List<String> flags() {
    return List.copyOf(flags);
  }

  /// Harms the database until [#heal], and returns how.
  String harm(Random random) throws Exception {
    if (etcd.isEmpty()) {
      PostgresServer.shared().crash();
      hasPostgresCrashed = true;
      return "crashed";
    }
    EtcdCluster members = etcd.get();
    int leader = members.leader();
    return switch (random.nextInt(3)) {
      case 0 -> {
        members.kill(leader);
        yield "its leader killed";
      }
      case 1 -> {
        members.signal(leader, "STOP");
        pausedMember = OptionalInt.of(leader);
        yield "its leader paused";
      }
      default -> {
        members.close();
        yield "all members killed";
      }
    };
  }

  void heal() throws Exception {
    if (hasPostgresCrashed) {
      PostgresServer.shared().start();
      hasPostgresCrashed = false;
    }
    if (etcd.isPresent()) {
      if (pausedMember.isPresent()) {
        etcd.get().signal(pausedMember.getAsInt(), "CONT");
        pausedMember = OptionalInt.empty();
      }
      etcd.get().startStopped();
    }
  }

  @Override
  public void close() {
    relays.forEach(TcpRelay::close);
    etcd.ifPresent(EtcdCluster::close);
    if (hasPostgresCrashed) {
      PostgresServer.shared().start();
    }
  }
}
