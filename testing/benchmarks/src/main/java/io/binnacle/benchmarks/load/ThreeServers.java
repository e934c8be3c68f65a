package io.binnacle.benchmarks.load;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/// A cluster of three servers of Binnacle or of upstream Kubernetes.
final class ThreeServers implements ControlPlane {
  static final List<String> NAMES = List.of("a", "b", "c");

  private final List<Member> members = new ArrayList<>();

  private record Member(ControlPlane server, Callable<Boolean> isLeader) {}

  /// @param isLeader whether the server's member of the store leads
  void add(ControlPlane server, Callable<Boolean> isLeader) {
    members.add(new Member(server, isLeader));
  }

  /// Returns the server that leads now, or one that does not.
  ControlPlane server(boolean leads) throws Exception {
    for (Member member : members) {
      if (member.isLeader().call() == leads) {
        return member.server();
      }
    }
    throw new IOException("the cluster has no leader");
  }

  private Stream<ControlPlane> servers() {
    return members.stream().map(Member::server);
  }

  @Override
  public ApiClient connect(ExecutorService threads) {
    return members.getFirst().server().connect(threads);
  }

  @Override
  public String address() {
    return members.getFirst().server().address();
  }

  @Override
  public Duration startTime() {
    return servers().map(ControlPlane::startTime).reduce(Duration.ZERO, Duration::plus);
  }

  @Override
  public double cpuMillis() {
    return servers().mapToDouble(ControlPlane::cpuMillis).sum();
  }

  @Override
  public double residentMebibytes() throws IOException {
    double sum = 0;
    for (Member member : members) {
      sum += member.server().residentMebibytes();
    }
    return sum;
  }

  @Override
  public void close() throws IOException {
    ComparedServers.closeAll(servers().iterator());
  }
}
