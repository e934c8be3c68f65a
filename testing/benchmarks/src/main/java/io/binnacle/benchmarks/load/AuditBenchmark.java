package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/// Starts the built jar twice, and measures in turns what the audit log and encryption add to the
/// cost of a request.
public final class AuditBenchmark {
  private static final int CLIENTS = 16;
  private static final int KEY_BYTES = 32;

  /// Two events for each request: no stage is omitted.
  private static final String POLICY =
      """
      {"apiVersion":"audit.k8s.io/v1","kind":"Policy","rules":[{"level":"Metadata"}]}
      """;

  private AuditBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    AuditOptions options = Flags.parseOrExit(arguments, AuditOptions::parse, AuditOptions.USAGE);
    System.out.print(run(options));
  }

  /// Measures everything and returns the results as a Markdown table.
  static String run(AuditOptions options) throws Exception {
    Path folder = Files.createTempDirectory("binnacle-audit-");
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ServerProcess plain =
            ServerProcess.start(options.jar(), options.store(), options.jvmFlags());
        ServerProcess audited =
            ServerProcess.start(
                options.jar(),
                options.store(),
                options.jvmFlags(),
                serverArguments(folder, options.provider()));
        Creates without = new Creates(plain, threads);
        Creates with = new Creates(audited, threads)) {
      return measure(without, with, options);
    } finally {
      ServerProcess.delete(folder);
    }
  }

  private static List<String> serverArguments(Path folder, String provider) throws IOException {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    String encryption =
        """
      {"apiVersion":"apiserver.config.k8s.io/v1","kind":"EncryptionConfiguration",
      "resources":[{"resources":["configmaps"],
      "providers":[{"%s":{"keys":[{"name":"key1","secret":"%s"}]}}]}]}
      """
            .formatted(provider, Base64.getEncoder().encodeToString(key));
    return List.of(
        "--audit-policy-file",
        Files.writeString(folder.resolve("policy.json"), POLICY).toString(),
        "--audit-log-path",
        folder.resolve("audit.log").toString(),
        "--encryption-provider-config",
        Files.writeString(folder.resolve("encryption.json"), encryption).toString());
  }

  private static String measure(Creates without, Creates with, AuditOptions options)
      throws InterruptedException {
    ClosedLoop.Timing timing = options.timing();
    // In short turns too: a server that waits for half a minute shrinks its heap, and would be
    // measured while that grows again.
    for (int done = 0; done < timing.warmUpSeconds(); done += timing.sliceSeconds()) {
      var _ = without.cost(timing.sliceSeconds());
      var _ = with.cost(timing.sliceSeconds());
    }
    List<Double> plain = new ArrayList<>();
    List<Double> audited = new ArrayList<>();
    for (int turn = 0; turn < timing.slices(); turn++) {
      if (turn % 2 == 0) {
        audited.add(with.cost(timing.sliceSeconds()));
        plain.add(without.cost(timing.sliceSeconds()));
      } else {
        plain.add(without.cost(timing.sliceSeconds()));
        audited.add(with.cost(timing.sliceSeconds()));
      }
    }
    Report report = new Report();
    report.addValue(
        "ConfigMap create, 16 clients, ms", Report.target(""), Report.medianAndRange(plain));
    report.addValue(
        "with the audit log at the level Metadata, and " + options.provider(),
        Report.target(""),
        Report.medianAndRange(audited));
    report.addValue(
        "as a ratio, turn by turn",
        Report.target("1.25"),
        Report.medianAndRange(
            IntStream.range(0, plain.size())
                .mapToObj(i -> audited.get(i) / plain.get(i))
                .toList()));
    return report.table();
  }

  /// The clients that create ConfigMaps on one server.
  private static final class Creates implements AutoCloseable {
    private static final String PATH = "/api/v1/namespaces/default/configmaps";

    private final ServerProcess server;
    private final List<ApiClient> clients;
    private final AtomicInteger next = new AtomicInteger();

    Creates(ServerProcess server, ExecutorService threads) throws Exception {
      this.server = server;
      SSLContext tls = AdminTlsContext.of(server.kubeconfig());
      this.clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(_ -> new ApiClient(tls, server.address(), threads))
              .toList();
    }

    /// Creates ConfigMaps for so long, and returns the milliseconds of processor time for each.
    double cost(int seconds) throws InterruptedException {
      return new ClosedLoop(server::cpuMillis, new ClosedLoop.Timing(0, seconds, 1))
          .runClients(CLIENTS, client -> clients.get(client).send("POST", PATH, nextConfigMap()))
          .median();
    }

    private String nextConfigMap() {
      return """
      {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"map-%d","labels":{"app":"web"}},\
      "data":{"a.properties":"one=1\\ntwo=2","mode":"fast"}}\
      """
          .formatted(next.getAndIncrement());
    }

    @Override
    public void close() {
      clients.forEach(ApiClient::close);
    }
  }
}
