package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Checkout;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestHttp;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `binnacle rehearse` predicts what then happens on upstream's programs. `-Donly` is a pattern for
/// the numbers of the clusters. Each leaves a sample in `target/rehearse`, such as [RehearseIT]
/// uses.
@Tag(Tier.LONG)
@Tag(Suite.REHEARSE)
class RehearseComparisonIT {
  private static final int CLUSTERS = 5;
  private static final int CASES_PER_CLUSTER = 20;

  /// Longer than the scheduler's back-off.
  private static final Duration QUIET = Duration.ofSeconds(12);

  private static final Duration NODE_GRACE = Duration.ofSeconds(25);
  private static final String READER =
      """
      kubectl create serviceaccount reader
      kubectl create clusterrole reader --verb=list '--resource=*.*'
      kubectl create clusterrolebinding reader --clusterrole=reader --serviceaccount=default:reader
      cp "$KUBECONFIG" reader.kubeconfig
      kubectl --kubeconfig reader.kubeconfig config set-credentials a --token="$(kubectl create token reader)"
      """;
  static final String DUMP =
      "kubectl get \"$(kubectl api-resources --verbs=watch -o name | grep -v ^events | paste -sd, -)\" -A -o json --show-managed-fields";

  @TempDir private Path folder;

  /// A case as a sample has it.
  record Comparison(
      String namespace,
      String change,
      String command,
      RehearsalResult happened,
      RehearsalResult predicted) {
    boolean agrees() {
      return happened.equals(predicted);
    }
  }

  @Test
  void theReportIsWhatHappensOnKubernetes() throws Exception {
    Random random = new Random(TestRun.current().seed(RehearseComparisonIT.class));
    List<Comparison> all = new ArrayList<>();
    for (int cluster = 0; cluster < CLUSTERS; cluster++) {
      int first = cluster * CASES_PER_CLUSTER;
      List<RehearsalCase> cases =
          IntStream.range(first, first + CASES_PER_CLUSTER)
              .mapToObj(i -> RehearsalCase.random("c" + i, random))
              .toList();
      if (TestRun.current().includes(Integer.toString(cluster))) {
        all.addAll(compare(cases, Files.createDirectory(folder.resolve("cluster-" + cluster))));
      }
    }
    all.stream()
        .collect(Collectors.groupingBy(Comparison::change, TreeMap::new, Collectors.toList()))
        .forEach(
            (change, some) ->
                System.out.printf(
                    "%s: %d cases, %d harmful, %d equal%n",
                    change,
                    some.size(),
                    some.stream()
                        .filter(each -> each.happened().verdict().equals("harmful"))
                        .count(),
                    some.stream().filter(Comparison::agrees).count()));
    assertThat(all)
        .filteredOn(each -> each.predicted().verdict().equals("harmless"))
        .allMatch(each -> each.happened().verdict().equals("harmless"));
    assertThat(all).filteredOn(each -> !each.agrees()).hasSizeLessThanOrEqualTo(all.size() / 50);
  }

  private List<Comparison> compare(List<RehearsalCase> cases, Path directory) throws Exception {
    Path audit = directory.resolve("audit.log");
    Path policy =
        Files.writeString(
            directory.resolve("audit.yaml"),
            "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, users: ['system:serviceaccount:default:reader']}]");
    try (RealEtcd etcd = RealEtcd.readyWithoutSyncs(directory);
        KubeApiServer server =
            KubeApiServer.ready(
                directory.resolve("apiserver"),
                List.of(etcd.endpoint()),
                "--disable-admission-plugins=TaintNodesByCondition",
                "--default-unreachable-toleration-seconds=3",
                "--audit-policy-file=" + policy,
                "--audit-log-path=" + audit);
        UpstreamComponent _ =
            start(
                GoProgram.CONTROLLER_MANAGER,
                server,
                directory.resolve("controllers.txt"),
                "--node-monitor-grace-period=" + NODE_GRACE.toSeconds() + "s",
                "--node-eviction-rate=100");
        UpstreamComponent _ =
            start(GoProgram.SCHEDULER, server, directory.resolve("scheduler.txt"));
        HttpClient http = TestHttp.client(server.authority());
        StandInNodes nodes = new StandInNodes(http, server.address())) {
      ProgramShell shell = ProgramShell.in(directory).with("KUBECONFIG", server.kubeconfig());
      install(cases, shell, nodes);
      String dump = shell.expect(0, DUMP);
      List<String> reports = each(cases, 2, next -> rehearse(next, shell));
      assertThat(Files.readAllLines(audit))
          .isNotEmpty()
          .allMatch(line -> line.matches(".*\"verb\":\"(get|list)\".*"));
      List<RehearsalResult> results = happen(cases, shell, nodes);
      List<Comparison> comparisons = new ArrayList<>();
      for (int i = 0; i < cases.size(); i++) {
        RehearsalCase next = cases.get(i);
        Comparison comparison =
            new Comparison(
                next.name(),
                next.change().name(),
                next.command(),
                results.get(i),
                RehearsalResult.ofReport(reports.get(i), next.name()));
        System.out.println(
            comparison.agrees()
                ? "equal: " + next.name()
                : "DIFFERENT: " + comparison + "\n" + reports.get(i));
        comparisons.add(comparison);
      }
      saveSample(directory.getFileName().toString(), dump, comparisons);
      return comparisons;
    }
  }

  private static UpstreamComponent start(
      GoProgram program, KubeApiServer server, Path log, String... more) throws Exception {
    Stream<String> flags =
        Stream.of("--leader-elect=false", "--kube-api-qps=1000", "--kube-api-burst=1000");
    return UpstreamComponent.start(
        program, server, log, Stream.concat(flags, Stream.of(more)).toArray(String[]::new));
  }

  private static void install(List<RehearsalCase> cases, ProgramShell shell, StandInNodes nodes)
      throws Exception {
    cases.forEach(
        next -> next.nodes().forEach((node, zone) -> nodes.addNode(node, next.name(), zone)));
    String manifests =
        cases.stream()
            .map(RehearsalCase::manifests)
            .collect(Collectors.joining("\n---\n", RehearsalCase.SHARED + "---\n", "\n"));
    // A Pod is rejected until its namespace has its ServiceAccount.
    Polling.eventually(
        Duration.ofMinutes(3),
        () ->
            shell
                    .with("MANIFESTS", manifests)
                    .run("echo \"$MANIFESTS\" | kubectl apply --server-side -f -")
                    .status()
                == 0);
    shell.expect(
        0,
        READER + cases.stream().map(RehearsalCase::preparation).collect(Collectors.joining("\n")));
    nodes.awaitQuiet(QUIET);
  }

  private static String rehearse(RehearsalCase next, ProgramShell shell) {
    ProcessResult result =
        shell
            .with("CHANGE", next.command())
            .run("binnacle rehearse --kubeconfig reader.kubeconfig -o json -- sh -ec \"$CHANGE\"");
    assertThat(result.status()).as("%s: %s", next.command(), result.err()).isIn(0, 1, 3);
    return result.out();
  }

  private static List<RehearsalResult> happen(
      List<RehearsalCase> cases, ProgramShell shell, StandInNodes nodes) throws Exception {
    List<ObservedChange> observed =
        cases.stream().map(next -> new ObservedChange(next, nodes)).toList();
    nodes.forgetLowest();
    List<ProcessResult> commands = each(cases, cases.size(), next -> shell.run(next.command()));
    // The garbage collector needs 30 seconds to notice a new kind.
    nodes.awaitQuiet(NODE_GRACE.plusSeconds(10));
    IntStream.range(0, cases.size()).forEach(i -> observed.get(i).judge(commands.get(i)));
    each(observed, 4, next -> shell.expect(0, next.probe()));
    nodes.awaitQuiet(QUIET);
    return observed.stream().map(ObservedChange::result).toList();
  }

  private static <T, R> List<R> each(List<T> items, int atATime, Function<T, R> work) {
    return items.stream().gather(Gatherers.mapConcurrent(atATime, work)).toList();
  }

  private static void saveSample(String name, String dump, List<Comparison> cases)
      throws IOException {
    Path sample =
        Files.createDirectories(
            Checkout.resolve("testing/compatibility/target/rehearse").resolve(name));
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(sample.resolve("dump.json.gz")))) {
      StandInNodes.JSON.writeValue(out, StandInNodes.JSON.readTree(dump));
    }
    StandInNodes.JSON
        .writerWithDefaultPrettyPrinter()
        .writeValue(sample.resolve("cases.json"), cases);
  }
}
