package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/// Starts ephemeral servers from the built jar, as test suites do, and measures how soon they are
/// ready, what the first requests cost, and how much memory they use while they are idle.
public final class StartBenchmark {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int CLIENTS = 16;
  private static final String VALUE = "x".repeat(1_000);

  private final StartOptions options;
  private final ExecutorService threads;
  private final AtomicInteger names = new AtomicInteger();

  private final List<Double> readySeconds = new ArrayList<>();
  private final List<Double> readyCpuSeconds = new ArrayList<>();
  private final List<Double> idleMebibytes = new ArrayList<>();
  private final List<Double> firstCreates = new ArrayList<>();
  private final List<Double> warmCreates = new ArrayList<>();

  private StartBenchmark(StartOptions options, ExecutorService threads) {
    this.options = options;
    this.threads = threads;
  }

  public static void main(String[] arguments) throws Exception {
    StartOptions options = Flags.parseOrExit(arguments, StartOptions::parse, StartOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns the results as a Markdown table.
  static String run(StartOptions options) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      StartBenchmark benchmark = new StartBenchmark(options, threads);
      for (int i = 1; i <= options.starts(); i++) {
        benchmark.measureServer(i == options.starts());
      }
      return benchmark.report();
    }
  }

  private void measureServer(boolean isLast) throws Exception {
    try (ServerProcess server =
        ServerProcess.start(options.jar(), "memory", options.jvmFlags(), List.of("--ephemeral"))) {
      readyCpuSeconds.add(server.cpuMillis() / 1_000);
      readySeconds.add(server.startTime().toMillis() / 1e3);
      TimeUnit.SECONDS.sleep(options.restSeconds());
      idleMebibytes.add(server.residentMebibytes());
      SSLContext tls = AdminTlsContext.of(server.kubeconfig());
      List<ApiClient> clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(_ -> new ApiClient(tls, server.address(), threads))
              .toList();
      try {
        firstCreates.add(create(server, clients, options.creates()));
        if (isLast) {
          create(server, clients, options.warmCreates());
          warmCreates.add(create(server, clients, options.creates()));
        }
      } finally {
        clients.forEach(ApiClient::close);
      }
    }
  }

  /// Returns the server's processor time for each ConfigMap, in milliseconds.
  private double create(ServerProcess server, List<ApiClient> clients, int count) throws Exception {
    double before = server.cpuMillis();
    AtomicInteger remaining = new AtomicInteger(count);
    List<Future<?>> futures = new ArrayList<>();
    for (ApiClient client : clients) {
      futures.add(
          threads.submit(
              () -> {
                while (remaining.getAndDecrement() > 0) {
                  client.send("POST", CONFIG_MAPS, configMap(names.getAndIncrement()));
                }
              }));
    }
    for (Future<?> future : futures) {
      future.get();
    }
    return (server.cpuMillis() - before) / count;
  }

  private static String configMap(int number) {
    return """
    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"map-%d"},"data":{"text":"%s"}}\
    """
        .formatted(number, VALUE);
  }

  private String report() {
    Report report = new Report();
    report.addValue(
        "start to the ready line, s", Report.target("1.2"), Report.medianAndRange(readySeconds));
    report.addValue(
        "processor time until then, s",
        Report.upstream("2.8"),
        Report.medianAndRange(readyCpuSeconds));
    report.addValue(
        "memory of the idle process, MiB",
        Report.target("200"),
        Report.medianAndRange(idleMebibytes));
    report.addValue(
        "ConfigMap create, the first %,d, ms of processor time".formatted(options.creates()),
        Report.target("3 times the warm cost"),
        Report.medianAndRange(firstCreates));
    report.addValue(
        "ConfigMap create, after %,d, ms of processor time"
            .formatted(options.creates() + options.warmCreates()),
        Report.target(""),
        Report.medianAndRange(warmCreates));
    return report.table();
  }
}
