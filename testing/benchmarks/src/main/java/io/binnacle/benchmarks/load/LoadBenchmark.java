package io.binnacle.benchmarks.load;

import java.util.ArrayList;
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
        ComparisonTable table = new ComparisonTable(options.upstream().isPresent(), out);
        ComparedServers servers = new ComparedServers()) {
      servers.add(
          table.binnacle(), ServerProcess.start(options.server(), ServerProcess.API_SERVER_ONLY));
      if (options.upstream().isPresent()) {
        servers.add(table.upstream(), UpstreamCluster.apiServer(options.upstream().get(), threads));
      }
      measure(options, threads, servers);
    }
  }

  static void measure(LoadOptions options, ExecutorService threads, ComparedServers servers)
      throws InterruptedException {
    List<AlternatingLoads.Load<Column>> loads = new ArrayList<>();
    servers
        .byColumn()
        .forEach((column, server) -> loads.add(load(options, threads, server, column)));
    AlternatingLoads.run(threads, loads);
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
