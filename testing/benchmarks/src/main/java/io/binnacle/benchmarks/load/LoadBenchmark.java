package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.ComparisonTable.Column;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// Sends requests to a server without controllers as many clients would, and reports the server's
/// CPU time for each type. With `--upstream`, kube-apiserver gets the same requests, in turns.
public final class LoadBenchmark {
  private LoadBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    LoadOptions options = Flags.parseOrExit(arguments, LoadOptions::parse, LoadOptions.USAGE);
    ServerProcess.awaitAotCache(options.server());
    run(options, System.out::println);
  }

  static void run(LoadOptions options, Consumer<String> out) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ComparisonTable table = new ComparisonTable(options.upstream().isPresent(), out)) {
      measure(options, threads, table);
    }
  }

  static void measure(LoadOptions options, ExecutorService threads, ComparisonTable table)
      throws Exception {
    try (ControlPlane binnacle =
        ServerProcess.start(options.server(), ServerProcess.API_SERVER_ONLY)) {
      AlternatingLoads.Load<Column> ours = load(options, threads, binnacle, table.binnacle());
      if (options.upstream().isEmpty()) {
        AlternatingLoads.run(threads, List.of(ours));
        return;
      }
      try (ControlPlane upstream = UpstreamCluster.apiServer(options.upstream().get(), threads)) {
        AlternatingLoads.run(
            threads, List.of(ours, load(options, threads, upstream, table.upstream())));
      }
    }
  }

  private static AlternatingLoads.Load<Column> load(
      LoadOptions options, ExecutorService threads, ControlPlane server, Column costs) {
    return pass -> {
      try (RequestLoad load = new RequestLoad(options, server, threads, costs, pass)) {
        load.measureAll();
        return costs;
      }
    };
  }
}
