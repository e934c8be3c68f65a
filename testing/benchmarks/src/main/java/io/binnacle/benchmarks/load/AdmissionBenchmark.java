package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.AdmissionLoad.Configuration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/// Starts the built jar and measures what admission webhooks and policies add to the cost of a
/// request.
public final class AdmissionBenchmark {
  private static final int CLIENTS = 16;

  private final AdmissionOptions options;
  private final ExecutorService threads;
  private final ValidatingWebhook webhook;

  private AdmissionBenchmark(
      AdmissionOptions options, ExecutorService threads, ValidatingWebhook webhook) {
    this.options = options;
    this.threads = threads;
    this.webhook = webhook;
  }

  public static void main(String[] arguments) throws Exception {
    AdmissionOptions options =
        Flags.parseOrExit(arguments, AdmissionOptions::parse, AdmissionOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns the results as a Markdown table.
  static String run(AdmissionOptions options) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ValidatingWebhook webhook = ValidatingWebhook.start(threads)) {
      AdmissionBenchmark benchmark = new AdmissionBenchmark(options, threads, webhook);
      AdmissionCosts costs = benchmark.measureJar();
      Optional<AdmissionCosts> upstream =
          options.kubeApiServer().isPresent()
              ? Optional.of(benchmark.measureKubeApiServer(options.kubeApiServer().get()))
              : Optional.empty();
      return table(options.stored(), costs, upstream);
    }
  }

  private AdmissionCosts measureJar() throws Exception {
    try (ServerProcess server =
        ServerProcess.start(options.jar(), options.store(), options.jvmFlags())) {
      SSLContext tls = AdminTlsContext.of(server.kubeconfig());
      return measure(() -> new ApiClient(tls, server.address(), threads), server::cpuMillis);
    }
  }

  private AdmissionCosts measureKubeApiServer(Path program) throws Exception {
    try (KubeApiServer server = KubeApiServer.start(program)) {
      return measure(server.connector(threads)::get, server::cpuMillis);
    }
  }

  private AdmissionCosts measure(Callable<ApiClient> connect, DoubleSupplier cpuMillis)
      throws Exception {
    List<ApiClient> clients = new ArrayList<>();
    try {
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(connect.call());
      }
      return new AdmissionLoad(clients, cpuMillis, options, webhook).measure();
    } finally {
      clients.forEach(ApiClient::close);
    }
  }

  private static String table(int stored, AdmissionCosts costs, Optional<AdmissionCosts> upstream) {
    Table table = new Table(new Report(), costs, upstream);
    table.add("ConfigMap create, 16 clients", "", AdmissionCosts::withoutConfiguration);
    table.add(
        "with %,d webhook configurations and %,d policies for other resources, as a ratio"
            .formatted(stored, stored),
        "1",
        each -> each.ratios(Configuration.OTHER_RESOURCES));
    table.add(
        "added by a policy of five expressions",
        "0.05",
        each -> each.additions(Configuration.POLICY));
    table.add(
        "added by a validating webhook", "0.3", each -> each.additions(Configuration.WEBHOOK));
    return table.report().table();
  }

  /// Adds rows to the report, each with the results of both servers.
  private record Table(Report report, AdmissionCosts costs, Optional<AdmissionCosts> upstream) {
    void add(String work, String target, Function<AdmissionCosts, List<Double>> values) {
      if (values.apply(costs).isEmpty()) {
        // `--only` has left the row out.
        return;
      }
      report.addValue(
          work,
          Report.target(target)
              .andUpstream(upstream.map(values).map(Report::medianAndRange).orElse("")),
          Report.medianAndRange(values.apply(costs)));
    }
  }
}
