package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Workloads are created, changed and deleted at random, and pods deleted beside: in the end there
/// is what the specs ask for, and the controllers come to rest.
@Tag(Tier.FULL)
@Tag(Suite.FUZZ)
class RandomWorkloadsTest {
  private static final int OPERATIONS = TestRun.current().count(600, 20_000);

  /// Each round ends at a quiet point, where a missed trigger shows.
  private static final int ROUNDS = TestRun.current().count(2, 20);

  private static final int NODES = 3;
  private static final int MAX_WORKLOADS = 20;
  private static final GroupVersionResource DEPLOYMENTS = apps("deployments");
  private static final GroupVersionResource REPLICA_SETS = apps("replicasets");
  private static final GroupVersionResource STATEFUL_SETS = apps("statefulsets");
  private static final GroupVersionResource DAEMON_SETS = apps("daemonsets");
  private static final GroupVersionResource JOBS = new GroupVersionResource("batch", "v1", "jobs");
  private static final String[] CONTROLLERS = {
    "deployment-controller",
    "replicaset-controller",
    "statefulset-controller",
    "daemonset-controller",
    "job-controller",
    "garbage-collector-controller",
    "pod-garbage-collector-controller",
    "endpointslice-controller",
    "node-lifecycle-controller",
    "scheduler"
  };

  private final long seed = TestRun.current().seed(RandomWorkloadsTest.class);
  private final Random random = new Random(seed);
  private final Map<String, Workload> workloads = new LinkedHashMap<>();
  private int created;

  /// What a workload asks for.
  ///
  /// @param version the image's version
  private record Workload(GroupVersionResource resource, String name, int replicas, int version) {
    /// Returns how many pods there must be in the end, ended ones included.
    int pods() {
      return resource.equals(DAEMON_SETS) ? NODES : replicas;
    }

    String yaml() {
      boolean isJob = resource.equals(JOBS);
      String count =
          isJob
              ? "completions: %d, parallelism: 2".formatted(replicas)
              : resource.equals(DAEMON_SETS) ? "minReadySeconds: 0" : "replicas: " + replicas;
      String selector = isJob ? "" : "selector: {matchLabels: {app: %s}},".formatted(name);
      return """
      metadata: {name: %s}
      spec: {%s, %s template: {metadata: {labels: {app: %s}}, spec: {restartPolicy: %s,
        terminationGracePeriodSeconds: 1, containers: [{name: main, image: "main:%d"}]}}}
      """
          .formatted(name, count, selector, name, isJob ? "Never" : "Always", version);
    }
  }

  private static GroupVersionResource apps(String resource) {
    return new GroupVersionResource("apps", "v1", resource);
  }

  @Test
  void convergesToTheDesiredState(@TempDir Path directory) throws Exception {
    Map<String, ObjectValue> controllers = new LinkedHashMap<>();
    for (String name : CONTROLLERS) {
      controllers.put(name, ObjectValue.empty());
    }
    controllers.put("hollow-nodes", TestCluster.parse("count: " + NODES));
    try (TestCluster cluster = TestCluster.start(directory, controllers)) {
      for (int round = 0; round < ROUNDS; round++) {
        cluster.withoutWaiting(
            () -> {
              for (int i = 0; i < OPERATIONS / ROUNDS; i++) {
                operate(cluster);
              }
            });
        awaitSpecs(cluster);
        assertQuiet(cluster);
        cluster.assertResyncWritesNothing();
      }
      assertThat(workloads).as("workloads that were left").isNotEmpty();
    }
  }

  private void awaitSpecs(TestCluster cluster) {
    for (Workload workload : workloads.values()) {
      eventually(workload + " has its pods; seed " + seed, () -> isComplete(cluster, workload));
    }
    int expected = workloads.values().stream().mapToInt(Workload::pods).sum();
    eventually(
        "there are no other pods; seed " + seed,
        () -> cluster.list(Pod.TYPE.resource()).size() == expected);
    eventually(
        "no ReplicaSet has lost its Deployment; seed " + seed,
        () ->
            cluster.list(REPLICA_SETS).stream()
                .allMatch(
                    set ->
                        workloads.containsKey(
                            AnyObject.of(set).controllerRef().orElseThrow().name())));
  }

  private void operate(TestCluster cluster) {
    int choice = random.nextInt(10);
    if (workloads.isEmpty() || (choice < 2 && workloads.size() < MAX_WORKLOADS)) {
      create(cluster);
      return;
    }
    List<Workload> all = new ArrayList<>(workloads.values());
    Workload workload = all.get(random.nextInt(all.size()));
    if (choice == 2) {
      String policy = List.of("Background", "Foreground").get(random.nextInt(2));
      cluster.delete(workload.resource(), workload.name(), "propagationPolicy: " + policy);
      workloads.remove(workload.name());
    } else if (choice < 6) {
      deletePod(cluster, workload);
    } else if (!workload.resource().equals(JOBS)) {
      change(cluster, workload);
    }
  }

  private void create(TestCluster cluster) {
    GroupVersionResource resource =
        List.of(DEPLOYMENTS, DEPLOYMENTS, STATEFUL_SETS, DAEMON_SETS, JOBS).get(random.nextInt(5));
    Workload workload = new Workload(resource, "w" + ++created, 1 + random.nextInt(4), 1);
    cluster.create(resource, workload.yaml());
    workloads.put(workload.name(), workload);
  }

  private void change(TestCluster cluster, Workload before) {
    boolean scales = random.nextBoolean() && !before.resource().equals(DAEMON_SETS);
    Workload after =
        new Workload(
            before.resource(),
            before.name(),
            scales ? random.nextInt(5) : before.replicas(),
            scales ? before.version() : before.version() + 1);
    cluster.patch(after.resource(), after.name(), "", after.yaml());
    workloads.put(after.name(), after);
  }

  private void deletePod(TestCluster cluster, Workload workload) {
    if (workload.resource().equals(JOBS)) {
      // A deleted pod of a Job counts as failed, and a Job allows only so many.
      return;
    }
    List<ObjectValue> pods = podsOf(cluster, workload);
    if (!pods.isEmpty()) {
      String name = AnyObject.of(pods.get(random.nextInt(pods.size()))).name();
      cluster.delete(Pod.TYPE.resource(), name, "");
    }
  }

  private static List<ObjectValue> podsOf(TestCluster cluster, Workload workload) {
    return TestCluster.call(
        () -> cluster.client().fetchAll(Pod.TYPE.resource(), "default", "app=" + workload.name()));
  }

  private static boolean isComplete(TestCluster cluster, Workload workload) {
    List<ObjectValue> pods = podsOf(cluster, workload);
    String image = "main:" + workload.version();
    return pods.size() == workload.pods()
        && pods.stream()
            .allMatch(
                pod ->
                    !AnyObject.of(pod).isBeingDeleted()
                        && (workload.resource().equals(JOBS)
                            ? Pod.of(pod).status().phase().equals("Succeeded")
                            : Pods.isReady(Pod.of(pod)))
                        && pod.items("spec", "containers").stream()
                            .map(ObjectValue.class::cast)
                            .allMatch(main -> main.text("image").equals(Optional.of(image))));
  }

  /// Nothing is written any more, but for the Leases by which servers and nodes say that they live.
  private void assertQuiet(TestCluster cluster) {
    List<GroupVersionResource> resources =
        List.of(Pod.TYPE.resource(), DEPLOYMENTS, REPLICA_SETS, STATEFUL_SETS, DAEMON_SETS, JOBS);
    eventually(
        "the controllers are at rest; seed " + seed,
        () -> {
          List<ObjectValue> before = new ArrayList<>();
          resources.forEach(resource -> before.addAll(cluster.list(resource)));
          LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(2));
          List<ObjectValue> after = new ArrayList<>();
          resources.forEach(resource -> after.addAll(cluster.list(resource)));
          return before.equals(after);
        });
  }
}
