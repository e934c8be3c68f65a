package io.binnacle.benchmarks.failover;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Three nodes on this machine, `a`, `b` and `c`. Used by one thread.
final class Cluster implements AutoCloseable {
  private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(2);
  private static final long POLL_MILLIS = 20;

  private final Path folder;
  private final Path jar;
  private final List<ClusterServer> nodes = new ArrayList<>();

  /// @param folder gets a directory for each node
  Cluster(Path folder, Path jar) {
    this.folder = folder;
    this.jar = jar;
  }

  void start() throws IOException, InterruptedException, GeneralSecurityException {
    ClusterServer first = add("a");
    first.start("--init");
    add("b").join(first);
    add("c").join(first);
  }

  private ClusterServer add(String name) throws IOException {
    ClusterServer node = new ClusterServer(name, folder.resolve(name), jar, freePort(), freePort());
    nodes.add(node);
    return node;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  List<ClusterServer> nodes() {
    return List.copyOf(nodes);
  }

  /// Waits until the first node knows a leader, and returns that.
  ClusterServer leader() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      Optional<String> name = nodes.getFirst().leader();
      for (ClusterServer node : nodes) {
        if (name.equals(Optional.of(node.name()))) {
          return node;
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    throw new IOException("there is no leader");
  }

  @Override
  public void close() {
    nodes.forEach(ClusterServer::close);
  }
}
