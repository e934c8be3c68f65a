package io.binnacle.compatibility;

import static io.binnacle.compatibility.ChartMutations.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.compatibility.ChartMutations.Case;
import io.binnacle.compatibility.ChartMutations.Source;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestHttp;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `binnacle validate` fails for a mutated chart if, and only if, the chart does not come up on
/// upstream's programs. `-Donly` is a pattern for the numbers of the cases.
@Tag(Tier.LONG)
@Tag(Suite.VALIDATE_CHARTS)
class ValidateChartsIT {
  private static final int CASES = 500;

  /// A case mostly waits.
  private static final int AT_A_TIME = 12;

  private static final Duration PATIENCE = Duration.ofSeconds(12);
  private static final String CONTROLLERS =
      "deployment,replicaset,statefulset,daemonset,job,cronjob,ephemeral-volume,resourcequota,"
          + "serviceaccount,root-ca-cert-publisher,pvc-protection,garbagecollector,endpoint";

  @TempDir private Path folder;
  private ChartMutations mutations;
  private InProcessCommands binnacle;

  private enum Outcome {
    BOTH_PASS,
    BOTH_FAIL,
    /// The exit code 3.
    UNDECIDED,
    FALSE_PASS,
    FALSE_ERROR
  }

  private record Comparison(Outcome outcome, String details) {
    boolean agrees() {
      return outcome != Outcome.FALSE_PASS && outcome != Outcome.FALSE_ERROR;
    }
  }

  @BeforeEach
  void prepare() throws Exception {
    mutations = new ChartMutations(KubectlTest.resource("chart-mutations.yaml"), renderCharts());
    binnacle = new InProcessCommands(JarServer.jar(), folder);
  }

  @Test
  void theVerdictIsWhatHappensOnKubernetes() throws Exception {
    long seed = TestRun.current().seed(ValidateChartsIT.class);
    List<Comparison> results = new ArrayList<>();
    try (RealEtcd etcd = RealEtcd.readyWithoutSyncs(folder);
        KubeApiServer server =
            KubeApiServer.ready(
                folder.resolve("apiserver"),
                List.of(etcd.endpoint()),
                "--disable-admission-plugins=TaintNodesByCondition",
                "--allow-privileged",
                "--enable-priority-and-fairness=false");
        UpstreamComponent _ =
            UpstreamComponent.start(
                GoProgram.CONTROLLER_MANAGER,
                server,
                folder.resolve("controllers.txt"),
                "--controllers=" + CONTROLLERS,
                "--use-service-account-credentials",
                "--leader-elect=false",
                "--kube-api-qps=1000",
                "--kube-api-burst=1000");
        HttpClient http = TestHttp.client(server.authority());
        ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME)) {
      UpstreamNamespace cluster = new UpstreamNamespace(http, server.address(), "", PATIENCE);
      assertThat(cluster.apply(ChartMutations.object("v1", "Node", "node"))).isEmpty();
      for (ObjectNode policy : mutations.policies()) {
        assertThat(cluster.apply(policy)).isEmpty();
      }
      List<Callable<Comparison>> cases = new ArrayList<>();
      Random random = new Random(seed);
      for (int i = 0; i < CASES; i++) {
        Case next = mutations.next(random);
        String name = "case-" + i;
        if (TestRun.current().includes(Integer.toString(i))) {
          cases.add(
              () -> judge(next, new UpstreamNamespace(http, server.address(), name, PATIENCE)));
        }
      }
      for (Future<Comparison> result : threads.invokeAll(cases)) {
        results.add(result.get());
      }
    }
    Map<Outcome, Long> counts =
        results.stream()
            .collect(
                Collectors.groupingBy(Comparison::outcome, TreeMap::new, Collectors.counting()));
    System.out.println(results.size() + " cases: " + counts);
    assertThat(results).filteredOn(result -> !result.agrees()).as("%s", counts).isEmpty();
    assertThat(counts.getOrDefault(Outcome.UNDECIDED, 0L))
        .as("cases without a verdict")
        .isLessThan(CASES / 20);
  }

  private Map<String, List<ObjectNode>> renderCharts() throws Exception {
    Map<String, List<ObjectNode>> charts = new TreeMap<>();
    for (Application each : Application.all(KubectlTest.resource("applications.yaml"))) {
      charts.put(
          each.name(),
          Values.documents(each.chart().rendered(folder, each.name(), each.values())).stream()
              .filter(object -> !"CustomResourceDefinition".equals(object.get("kind")))
              .map(JSON::<ObjectNode>valueToTree)
              .toList());
    }
    return charts;
  }

  /// On a busy machine, slow controllers look stuck, so a false pass must repeat with more time.
  private Comparison judge(Case next, UpstreamNamespace namespace) throws Exception {
    Comparison result = compare(next, namespace);
    if (result.outcome() == Outcome.FALSE_PASS && result.details().contains("stuck: ")) {
      result =
          compare(
              next,
              new UpstreamNamespace(
                  namespace.http(),
                  namespace.server(),
                  namespace.name() + "-again",
                  PATIENCE.multipliedBy(4)));
    }
    System.out.println(result.outcome() + " " + result.details());
    return result;
  }

  private Comparison compare(Case next, UpstreamNamespace namespace) throws Exception {
    List<ObjectNode> old = new ArrayList<>(next.cluster().values());
    Map<String, ObjectNode> input = next.release();
    namespace.create(old);
    Optional<String> failure =
        namespace.install(
            next.source() == Source.EXPORT_WITH_LAST_APPLIED
                ? withLastApplied(input, namespace)
                : input,
            false);
    // If the installation fails, that is the case.
    if (failure.isEmpty() && !next.upgrade().isEmpty()) {
      old.addAll(input.values());
      if (next.source() != Source.MANIFESTS) {
        old = namespace.export();
        if (next.source() != Source.EXPORT_WITH_MANAGED_FIELDS) {
          old.forEach(object -> object.withObject("/metadata").remove("managedFields"));
        }
      }
      input = next.upgrade();
      failure = namespace.install(input, true);
    }
    namespace.stop(ChartMutations.workload(input));
    Stream<ObjectNode> policies =
        mutations.policies().stream()
            .filter(
                policy ->
                    next.cluster().toString().contains(policy.at("/metadata/name").toString()));
    Path from =
        write(
            namespace.name() + "-old.yaml",
            Stream.concat(old.stream().map(namespace::own), policies));
    Path file = write(namespace.name() + ".yaml", input.values().stream().map(namespace::own));
    InProcessCommands.Result verdict =
        binnacle.run(
            List.of(
                "validate",
                file.toString(),
                "--from",
                from.toString(),
                "--kubernetes-version",
                minorVersion()));
    assertThat(verdict.status()).as(verdict.output()).isIn(0, 1, 3);
    Outcome outcome =
        switch (verdict.status()) {
          case 0 -> failure.isEmpty() ? Outcome.BOTH_PASS : Outcome.FALSE_PASS;
          case 1 -> failure.isEmpty() ? Outcome.FALSE_ERROR : Outcome.BOTH_FAIL;
          default -> Outcome.UNDECIDED;
        };
    return new Comparison(
        outcome,
        "%s %s%n  Kubernetes: %s%n%s"
            .formatted(
                namespace.name(),
                next.steps(),
                failure.orElse("comes up"),
                verdict.output().indent(2)));
  }

  private static String minorVersion() throws IOException {
    return GoProgram.API_SERVER.release().replaceFirst("v(\\d+\\.\\d+).*", "$1");
  }

  private static Map<String, ObjectNode> withLastApplied(
      Map<String, ObjectNode> release, UpstreamNamespace namespace) {
    Map<String, ObjectNode> annotated = new LinkedHashMap<>();
    release.forEach(
        (kind, object) -> {
          ObjectNode copy = object.deepCopy();
          copy.withObject("/metadata/annotations")
              .put(
                  "kubectl.kubernetes.io/last-applied-configuration",
                  namespace.own(object).toString());
          annotated.put(kind, copy);
        });
    return annotated;
  }

  /// The files stay, for the analysis of a failure.
  private static Path write(String name, Stream<ObjectNode> objects) throws IOException {
    Path cases = Files.createDirectories(ModulePaths.GO_PROGRAMS.resolveSibling("validate-charts"));
    return Files.writeString(
        cases.resolve(name),
        objects.map(ObjectNode::toString).collect(Collectors.joining("\n---\n")));
  }
}
