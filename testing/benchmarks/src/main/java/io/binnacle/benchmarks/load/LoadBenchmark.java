package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.ClosedLoop.Timing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;

/// Starts the built jar, sends it requests as many clients would, and reports how much processor
/// time each operation costs the server; if asked, kube-apiserver too, in turns. It fails only when
/// requests fail, not when results are slow.
public final class LoadBenchmark {
  private static final int FIRST_SECONDS = 10;

  /// The compiler has more to do in a server that has just started than in one that has served the
  /// rows before.
  private static final int WARM_UPS_AFTER_START = 4;

  private final LoadOptions options;
  private final ExecutorService threads;
  private final Report report = new Report();

  private LoadBenchmark(LoadOptions options, ExecutorService threads) {
    this.options = options;
    this.threads = threads;
  }

  public static void main(String[] arguments)
      throws IOException, GeneralSecurityException, InterruptedException {
    LoadOptions options = Flags.parseOrExit(arguments, LoadOptions::parse, LoadOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns two Markdown tables: the costs of requests, and the rest.
  static String run(LoadOptions options)
      throws IOException, GeneralSecurityException, InterruptedException {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      LoadBenchmark benchmark = new LoadBenchmark(options, threads);
      ServerProcess.awaitAotCache(options.jar(), options.jvmFlags());
      String costs = benchmark.measureRequests();
      if (options.only().contains("first-seconds")) {
        benchmark.measureFirstSeconds();
      }
      return costs + "\n" + benchmark.report.table();
    }
  }

  private String measureRequests()
      throws IOException, GeneralSecurityException, InterruptedException {
    try (ServerProcess server = startServer()) {
      report.addValue(
          "start to the ready line, %s an AOT cache, wall s (CPU s)"
              .formatted(server.usesAotCache() ? "with" : "without"),
          Report.target("1.0"),
          "%s (%s)"
              .formatted(
                  Report.number(server.startTime().toMillis() / 1e3),
                  Report.number(server.cpuMillis() / 1e3)));
      AlternatingLoads.Load<CostTable> ours = pass -> measureBinnacle(server, pass);
      if (options.kubeApiServer().isEmpty()) {
        return AlternatingLoads.run(threads, List.of(ours)).getFirst().table(Optional.empty());
      }
      try (KubeApiServer upstream = KubeApiServer.start(options.kubeApiServer().get())) {
        List<CostTable> costs =
            AlternatingLoads.run(threads, List.of(ours, pass -> measureUpstream(upstream, pass)));
        return costs.getFirst().table(Optional.of(costs.getLast()));
      }
    }
  }

  private CostTable measureBinnacle(ServerProcess server, Runnable pass)
      throws IOException, GeneralSecurityException, InterruptedException {
    try (RequestLoad load = loadOn(server, pass)) {
      CostTable costs = load.measureAll(() -> measureHeap(server));
      // Only when it is asked for: it creates thousands of role bindings.
      if (options.only().contains("binding")) {
        measureBindings(new BindingLoad.Side(server, load.clients()));
      }
      return costs;
    }
  }

  private CostTable measureUpstream(KubeApiServer server, Runnable pass)
      throws IOException, GeneralSecurityException, InterruptedException {
    try (RequestLoad load =
        new RequestLoad(options, server::cpuMillis, server.connector(threads), pass)) {
      return load.measureAll(() -> {});
    }
  }

  private void measureHeap(ServerProcess server) {
    if (!options.includes("heap")) {
      return;
    }
    try {
      report.addValue(
          "heap after a collection, %,d pods, %,d watchers, MiB"
              .formatted(options.pods(), options.watchers()),
          Report.target("400"),
          Report.number(server.heapAfterCollection()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Starts a second server for the comparison.
  private void measureBindings(BindingLoad.Side many)
      throws IOException, GeneralSecurityException, InterruptedException {
    try (ServerProcess server = startServer();
        RequestLoad load = loadOn(server, () -> {})) {
      new BindingLoad(options, report).measure(new BindingLoad.Side(server, load.clients()), many);
    }
  }

  private void measureFirstSeconds()
      throws IOException, GeneralSecurityException, InterruptedException {
    try (ServerProcess server = startServer();
        RequestLoad load = loadOn(server, () -> {})) {
      double first = load.createConfigMaps(new Timing(0, FIRST_SECONDS, 1)).median();
      int warmUp = WARM_UPS_AFTER_START * options.warmUpSeconds();
      double warm =
          load.createConfigMaps(new Timing(warmUp, options.sliceSeconds(), options.slices()))
              .median();
      report.addValue(
          "ConfigMap create in the first ten seconds, as a ratio to the warm cost (ms, ms)",
          Report.target("2"),
          "%s (%s, %s)"
              .formatted(Report.number(first / warm), Report.number(first), Report.number(warm)));
    }
  }

  private ServerProcess startServer() throws IOException {
    return ServerProcess.start(options.jar(), options.store(), options.jvmFlags());
  }

  private RequestLoad loadOn(ServerProcess server, Runnable pause)
      throws IOException, GeneralSecurityException {
    SSLContext tls = AdminTlsContext.of(server.kubeconfig());
    return new RequestLoad(
        options, server::cpuMillis, () -> new ApiClient(tls, server.address(), threads), pause);
  }
}
