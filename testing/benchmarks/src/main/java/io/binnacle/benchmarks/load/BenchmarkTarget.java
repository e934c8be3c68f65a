package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.ServerSetup;
import io.binnacle.benchmarks.load.ComparisonTable.Column;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;

/// Upstream or a jar in `compare`: the column for its results, and the ways to start it.
///
/// @param firstStart starts `dev` with its defaults, or etcd and kube-apiserver
/// @param apiServer starts no controllers
/// @param withControllers starts the scheduler and the controllers for static nodes
record BenchmarkTarget(
    Column column,
    Callable<ControlPlane> firstStart,
    Callable<ControlPlane> apiServer,
    Callable<ControlPlane> withControllers) {

  /// Nothing sends heartbeats for static nodes, so this controller would evict their pods.
  private static final String CONTROLLERS = "*,-node-lifecycle-controller";

  static BenchmarkTarget upstream(Column column, Path programs, ExecutorService threads) {
    Callable<ControlPlane> apiServer = () -> UpstreamCluster.apiServer(programs, threads);
    return new BenchmarkTarget(
        column,
        apiServer,
        apiServer,
        () -> UpstreamCluster.withControllers(programs, threads, CONTROLLERS));
  }

  /// Runs without an AOT cache, which would take minutes to create for each jar.
  static BenchmarkTarget binnacle(Column column, ServerSetup setup) {
    List<String> withControllers = List.of("--nodes=0", "--controllers=" + CONTROLLERS);
    return new BenchmarkTarget(
        column,
        () -> ServerProcess.startWithoutAotCache(setup, List.of()),
        () -> ServerProcess.startWithoutAotCache(setup, ServerProcess.API_SERVER_ONLY),
        () -> ServerProcess.startWithoutAotCache(setup, withControllers));
  }
}
