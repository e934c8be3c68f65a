package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import io.binnacle.distribution.server.Served;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sends the requests of [Seed]s to kube-apiserver and to Binnacle, and prints the responses that
/// differ.
public final class ValidationComparison {
  /// The flags of both servers. Admission would reject objects before their validation, and let one
  /// object affect another.
  public static final List<String> FLAGS =
      List.of(
          "--service-cluster-ip-range=10.96.0.0/16,fd00:96::/112",
          "--disable-admission-plugins="
              + String.join(
                  ",",
                  "NamespaceLifecycle,LimitRanger,ServiceAccount,TaintNodesByCondition,PodSecurity",
                  "Priority,DefaultTolerationSeconds,DefaultStorageClass,DefaultIngressClass",
                  "StorageObjectInUseProtection,PersistentVolumeClaimResize,RuntimeClass",
                  "CertificateApproval,CertificateSigning,CertificateSubjectRestriction",
                  "ClusterTrustBundleAttest,PodTopologyLabels,ResourceQuota",
                  "MutatingAdmissionPolicy,MutatingAdmissionWebhook",
                  "ValidatingAdmissionPolicy,ValidatingAdmissionWebhook"));

  /// Go iterates over a small map in its usual order seven times in eight.
  private static final int REPETITIONS = 30;

  private final ApiClient binnacle;
  private final ApiClient kubernetes;
  private final LongAdder requests = new LongAdder();
  private final LongAdder documented = new LongAdder();
  private final LongAdder different = new LongAdder();
  private final Set<String> signatures = ConcurrentHashMap.newKeySet();
  private final Queue<Sequence> examples = new ConcurrentLinkedQueue<>();

  /// Both servers need [ObservedServer#flags] and [#FLAGS].
  public ValidationComparison(Served binnacle, Served kubernetes) throws Exception {
    this.binnacle = ObservedServer.administratorOf(binnacle);
    this.kubernetes = ObservedServer.administratorOf(kubernetes);
  }

  /// Returns the number of responses that differ.
  ///
  /// @param gathered the seeds from Kubernetes' tests
  /// @param included selects kinds by names such as `apps/v1/deployments`
  public long run(Path gathered, Predicate<String> included)
      throws IOException, InterruptedException, ExecutionException {
    List<Seed> seeds = Seed.all(gathered);
    List<Kind> kinds =
        Kinds.discover(kubernetes).stream()
            .map(List::getFirst)
            .filter(kind -> included.test(kind.name()))
            .toList();
    createSystemNamespaces();
    // Binnacle empties a namespace that is deleted, so those come after all other kinds.
    for (boolean ofNamespaces : List.of(false, true)) {
      List<Kind> stage =
          kinds.stream()
              .filter(kind -> kind.resource().equals("namespaces") == ofNamespaces)
              .toList();
      Schedule.run(stage, ValidationComparison::lane, kind -> compare(kind, seeds));
    }
    System.out.printf(
        "%d seeds, %s requests, %s with a documented difference, %s DIFFERENT%n",
        seeds.size(), requests, documented, different);
    return different.sum();
  }

  /// Without admission plugins, kube-apiserver may never start the informer that it needs for this.
  private void createSystemNamespaces() {
    for (String name : List.of("default", "kube-system", "kube-public", "kube-node-lease")) {
      JsonElement namespace = Json.object("metadata", Json.object("name", name));
      kubernetes.send(Step.of("POST", "/api/v1/namespaces", namespace));
    }
  }

  /// Stored address ranges and addresses decide which addresses a Service can have.
  private static String lane(Kind kind) {
    return kind.resource().replaceFirst("servicecidrs|ipaddresses", "services");
  }

  private void compare(Kind kind, List<Seed> seeds) {
    SeededRequests made = new SeededRequests(kind, this::compare);
    kind.samples().stream()
        .map(sample -> Json.parse(sample.toString().replace("$name", "web")))
        .forEach(sample -> made.compare(new Seed(sample, JsonNull.INSTANCE, "")));
    seeds.stream().filter(seed -> seed.isOf(kind)).forEach(made::compare);
  }

  private List<JsonElement> compare(Sequence.Target target, List<Step> steps) {
    List<JsonElement> expected = Responses.to(steps, target, kubernetes);
    List<JsonElement> observed = Responses.to(steps, target, binnacle);
    requests.add(steps.size());
    for (int i = 0; i < steps.size(); i++) {
      if (!observed.get(i).equals(expected.get(i))) {
        judge(needed(i, new Sequence("", target, steps, expected)), observed.get(i));
        // After a write that differs, so do the objects.
        if (steps.get(i).isWrite()) {
          break;
        }
      }
    }
    return expected;
  }

  /// Returns a step, and the writes before it.
  private static Sequence needed(int last, Sequence whole) {
    List<Integer> kept =
        IntStream.rangeClosed(0, last)
            .filter(i -> i == last || whole.steps().get(i).isWrite())
            .boxed()
            .toList();
    return new Sequence(
        whole.target().resource(),
        whole.target(),
        kept.stream().map(whole.steps()::get).toList(),
        kept.stream().map(whole.expected()::get).toList());
  }

  private void judge(Sequence sequence, JsonElement observed) {
    Outcome outcome = Outcome.ofLastResponse(sequence, observed);
    if (!outcome.differs()) {
      documented.add(outcome.documented().isEmpty() ? 0 : 1);
      return;
    }
    String signature = signature(outcome);
    if (signatures.contains(signature) || !isAResultOfKubernetes(sequence, observed)) {
      different.increment();
      if (signatures.add(signature)) {
        examples.add(sequence);
        System.out.println("DIFFERENT: " + outcome);
      }
    }
  }

  /// The same for the same bug with different values.
  private static String signature(Outcome outcome) {
    Difference first = outcome.differences().getFirst();
    String values = first.binnacle() + first.kubernetes();
    return outcome.signature() + values.replaceAll("\\\\\".*\\\\\"|\\d+", "");
  }

  private boolean isAResultOfKubernetes(Sequence sequence, JsonElement observed) {
    return Stream.generate(() -> Responses.to(sequence.steps(), sequence.target(), kubernetes))
        .limit(REPETITIONS)
        .anyMatch(responses -> responses.getLast().equals(observed));
  }

  /// Writes one sequence for each difference, as a recorded table.
  public void save(Path folder) throws IOException {
    Files.createDirectories(folder);
    Sequence.write(
        examples.stream().sorted(Comparator.comparing(Sequence::name)).toList(),
        folder.resolve("different.jsonl.gz"));
  }
}
