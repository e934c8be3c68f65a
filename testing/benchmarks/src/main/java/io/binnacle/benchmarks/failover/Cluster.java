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

/// Three servers on this machine, `a`, `b` and `c`. Used by one thread.
final class Cluster implements AutoCloseable {
  private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(2);
  private static final long POLL_MILLIS = 20;

  private final Path folder;
  private final FailoverOptions options;
  private final List<ClusterServer> servers = new ArrayList<>();

  /// @param folder gets a directory for each server
  Cluster(Path folder, FailoverOptions options) {
    this.folder = folder;
    this.options = options;
  }

  void start() throws IOException, InterruptedException, GeneralSecurityException {
    ClusterServer first = add("a");
    first.start("--init");
    add("b").join(first);
    add("c").join(first);
  }

  private ClusterServer add(String name) throws IOException {
    ClusterServer server =
        new ClusterServer(name, folder.resolve(name), options, freePort(), freePort());
    servers.add(server);
    return server;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  List<ClusterServer> servers() {
    return List.copyOf(servers);
  }

  /// The CPU time of the running servers, in milliseconds.
  double cpuMillis() {
    return servers.stream().mapToDouble(ClusterServer::cpuMillis).sum();
  }

  /// Waits until the first server knows a leader, and returns that.
  ClusterServer leader() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      Optional<String> name = servers.getFirst().leader();
      for (ClusterServer server : servers) {
        if (name.equals(Optional.of(server.name()))) {
          return server;
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    throw new IOException("there is no leader");
  }

  @Override
  public void close() {
    servers.forEach(ClusterServer::close);
  }
}
