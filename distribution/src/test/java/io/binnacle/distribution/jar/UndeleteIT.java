package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.distribution.jar.ListedCluster.Server;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `binnacle undelete` with real servers that are killed, and with a large backup.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class UndeleteIT {
  private static final Duration WITHIN = Duration.ofMinutes(4);
  private static final int ROUNDS = 4;
  private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String NAMESPACES = "/api/v1/namespaces";
  private static final String TEMPLATE =
      "replicas: 2, selector: {matchLabels: {app: %s}}, template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: c, image: i}]}}";

  /// The controllers of these keep changing their status.
  private static final List<String> WITH_LIVE_STATUS =
      List.of(
          "/apis/apps/v1/deployments",
          "/apis/apps/v1/replicasets",
          "/apis/apps/v1/statefulsets",
          "/api/v1/persistentvolumes");

  private static final List<String> OTHERS =
      List.of(
          NAMESPACES,
          CRDS,
          "/api/v1/configmaps",
          "/api/v1/secrets",
          "/api/v1/services",
          "/api/v1/serviceaccounts",
          "/api/v1/persistentvolumeclaims",
          "/apis/apps/v1/controllerrevisions",
          "/apis/rbac.authorization.k8s.io/v1/clusterroles",
          "/apis/a.example.com/v1/queues",
          "/apis/b.example.com/v1/queues");

  @TempDir private Path folder;

  @Test
  void objectsReturnAsTheyWereThoughTheLeaderAndTheCommandAreKilled() throws Exception {
    Random random = new Random(TestRun.current().seed(UndeleteIT.class));
    try (ListedCluster cluster =
        new ListedCluster(folder, "--controllers=*", "--scheduler=true", "--nodes=2")) {
      cluster.awaitReady();
      try (ApiClient admin = clientOf(cluster.servers().getFirst())) {
        populate(admin, random);
      }
      for (int round = 0; round < ROUNDS; round++) {
        round(cluster, round, random);
        cluster.awaitReady();
      }
    }
  }

  private static ApiClient clientOf(Server server) throws SpiException {
    return ApiClient.of(server.data.resolve("admin.kubeconfig"));
  }

  private static ObjectValue create(ApiClient admin, String path, String yaml) throws SpiException {
    return admin.send("POST", path, "application/yaml", yaml).object();
  }

  private static void populate(ApiClient admin, Random random) throws Exception {
    create(
        admin,
        "/apis/storage.k8s.io/v1/storageclasses",
        "{metadata: {name: kept}, provisioner: binnacle.io/simulated, reclaimPolicy: Retain}");
    for (String group : List.of("a", "b")) {
      create(
          admin,
          CRDS,
          """
          metadata: {name: queues.%s.example.com}
          spec:
            group: %1$s.example.com
            scope: Namespaced
            names: {plural: queues, kind: Queue}
            versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
          """
              .formatted(group));
      Polling.eventually(() -> admin.get("/apis/" + group + ".example.com/v1/queues").succeeded());
    }
    for (String namespace : List.of("n0", "n1", "n2")) {
      String core = NAMESPACES + "/" + namespace;
      String apps = "/apis/apps/v1/namespaces/" + namespace;
      ObjectValue created = create(admin, NAMESPACES, "metadata: {name: %s}".formatted(namespace));
      create(
          admin,
          "/apis/rbac.authorization.k8s.io/v1/clusterroles",
          "{%s}".formatted(ownedBy("of-" + namespace, created)));
      for (String group : List.of("a", "b")) {
        List<ObjectValue> owners = new ArrayList<>();
        owners.add(
            create(
                admin,
                "/apis/%s.example.com/v1/namespaces/%s/queues".formatted(group, namespace),
                "{apiVersion: %s.example.com/v1, kind: Queue, metadata: {name: q}, status: {id: %d}}"
                    .formatted(group, random.nextInt())));
        for (int i = random.nextInt(20, 40); i > 0; i--) {
          String kind = random.nextBoolean() ? "/configmaps" : "/secrets";
          owners.add(
              create(
                  admin,
                  core + kind,
                  "{%s}".formatted(ownedBy(group + i, owners.get(random.nextInt(owners.size()))))));
        }
        String metadata = ownedBy(group, owners.getFirst());
        create(
            admin,
            core + "/services",
            "{%s, spec: {type: NodePort, selector: {app: %s}, ports: [{port: 80}]}}"
                .formatted(metadata, group));
        create(
            admin,
            apps + "/deployments",
            "{%s, spec: {%s}}".formatted(metadata, TEMPLATE.formatted(group)));
      }
      create(
          admin,
          apps + "/statefulsets",
          ("{metadata: {name: db}, spec: {%s, volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: kept,"
                  + " accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}")
              .formatted(TEMPLATE.formatted("db")));
    }
    awaitPods(admin, 18);
  }

  private static String ownedBy(String name, ObjectValue owner) {
    return "metadata: {name: %s, ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s}]}"
        .formatted(
            name,
            owner.text("apiVersion").orElseThrow(),
            owner.text("kind").orElseThrow(),
            Metadata.name(owner),
            Metadata.uid(owner));
  }

  private static void awaitPods(ApiClient admin, int count) throws Exception {
    Polling.eventually(
        WITHIN,
        () -> {
          ApiResponse pods = admin.get("/api/v1/pods");
          return pods.succeeded()
              && pods.object().objects("items").stream().map(Pod::of).filter(Pods::isReady).count()
                  == count
              && pods.object().objects("items").size() == count;
        });
  }

  private void round(ListedCluster cluster, int round, Random random) throws Exception {
    List<Server> servers = new ArrayList<>(cluster.servers());
    Collections.shuffle(servers, random);
    Server leader = servers.getFirst();
    Server follower = servers.getLast();
    Polling.eventually(
        WITHIN, () -> leader.run("member", "move-leader", leader.name).contains(" is "));
    int index = random.nextInt(3);
    String namespace = "n" + index;
    String other = NAMESPACES + "/n" + (index + 1) % 3 + "/configmaps";
    String group = random.nextBoolean() ? "a.example.com" : "b.example.com";
    List<String> command =
        new ArrayList<>(
            List.of(
                "undelete",
                "ns/" + namespace,
                "crd/queues." + group,
                "--data-dir=" + follower.data));
    try (ApiClient admin = clientOf(follower)) {
      awaitGarbageCollector(admin);
      Map<String, ObjectValue> expected = objects(admin);
      if (round % 2 == 1) {
        Path backup = folder.resolve("backup-" + round);
        follower.run("backup", backup.toString(), "--key-file=" + cluster.secretFile());
        command.addAll(List.of("--from=" + backup, "--key-file=" + cluster.secretFile()));
      }
      List<String> deletions =
          new ArrayList<>(List.of(NAMESPACES + "/" + namespace, CRDS + "/queues." + group));
      Collections.shuffle(deletions, random);
      for (String path : deletions) {
        admin.delete(path).object();
        Polling.eventually(WITHIN, () -> admin.get(path).status() == 404);
      }
      awaitPods(admin, 8);
      ObjectValue later = create(admin, other, "metadata: {name: later-%d}".formatted(round));
      expected.put(
          "/api/v1/configmaps " + Metadata.text(later, "namespace") + "/later-" + round,
          later.without("apiVersion").without("kind"));

      try (JarProcess first =
          JarProcess.start(JarProcess.java(), folder, Map.of(), command.toArray(String[]::new))) {
        Polling.eventually(
            WITHIN,
            () ->
                admin.get(NAMESPACES + "/" + namespace).succeeded() || !first.process().isAlive());
        Thread.sleep(random.nextInt(500));
        leader.kill();
        if (round < ROUNDS / 2) {
          assertThat(first.awaitExit(WITHIN)).as(first.printed() + first.complaints()).isZero();
        } else {
          first.kill();
          // The next leader's garbage collector sees the unfinished state.
          cluster.awaitReady();
        }
      }
      ProcessResult again = JarProcess.run(folder, command.toArray(String[]::new));
      assertThat(again.status()).as(again.out() + again.err()).isZero();
      awaitPods(admin, 18);
      Map<String, ObjectValue> found = objects(admin);
      assertThat(found.keySet()).containsExactlyInAnyOrderElementsOf(expected.keySet());
      expected.forEach(
          (name, object) ->
              assertThat(comparable(name, found.getOrDefault(name, object)))
                  .as(name)
                  .isEqualTo(comparable(name, object)));
    }
  }

  /// As in Kubernetes, a collector that starts after the deletion of a CRD keeps the dependents.
  private static void awaitGarbageCollector(ApiClient admin) throws Exception {
    String path = NAMESPACES + "/default/configmaps";
    create(
        admin,
        path,
        "metadata: {name: garbage, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: gone, uid: gone}]}");
    Polling.eventually(WITHIN, () -> admin.get(path + "/garbage").status() == 404);
  }

  private static Map<String, ObjectValue> objects(ApiClient admin) throws SpiException {
    Map<String, ObjectValue> all = new TreeMap<>();
    for (String path : Stream.concat(WITH_LIVE_STATUS.stream(), OTHERS.stream()).toList()) {
      for (ObjectValue object : admin.get(path).object().objects("items")) {
        all.put(
            path + " " + Metadata.text(object, "namespace") + "/" + Metadata.name(object), object);
      }
    }
    // These have the state of the servers.
    all.keySet().removeIf(name -> name.contains(" kube-system/"));
    return all;
  }

  private static ObjectValue comparable(String name, ObjectValue object) {
    ObjectValue stable = object.withoutAt("metadata", "resourceVersion");
    if (name.startsWith("/api/v1/persistentvolumeclaims ")) {
      return withoutTimesOfUse(stable);
    }
    return WITH_LIVE_STATUS.stream().anyMatch(path -> name.startsWith(path + " "))
        ? stable.without("status").withoutAt("metadata", "managedFields")
        : stable;
  }

  /// The condition Unused follows the Pods, which are new. The time of its manager's entry decides
  /// the order of the entries.
  private static ObjectValue withoutTimesOfUse(ObjectValue claim) {
    List<Value> conditions =
        claim.objects("status", "conditions").stream()
            .<Value>map(
                each ->
                    each.hasTextAt("Unused", "type") ? each.without("lastTransitionTime") : each)
            .toList();
    List<Value> managers =
        claim.objects("metadata", "managedFields").stream()
            .map(
                each ->
                    each.at("fieldsV1", "f:status", "f:conditions").isPresent()
                        ? each.without("time")
                        : each)
            .sorted(Comparator.comparing(each -> each.without("time").toJson()))
            .map(Value.class::cast)
            .toList();
    return claim
        .withAt(new ListValue(conditions), "status", "conditions")
        .withAt(new ListValue(managers), "metadata", "managedFields");
  }

  /// The command's heap is a tenth of the backup.
  @Test
  void aNamespaceOfAThousandObjectsReturnsFromABackupOfOneGibibyte() throws Exception {
    Path key = Files.write(folder.resolve("key"), new byte[32]);
    try (JarProcess server =
            JarProcess.startPlain(
                folder,
                Map.of("BINNACLE_FAST_START", "false"),
                "dev",
                "--secure-port=0",
                "--data-dir=data",
                "--nodes=0");
        ApiClient admin = ApiClient.of(server.kubeconfig())) {
      create(admin, NAMESPACES, "metadata: {name: shop}");
      fill(admin, "shop", 1_000, 1_000);
      fill(admin, "default", 22_000, 50_000);
      runInSmallHeap("backup", "large", "--data-dir=data", "--key-file=" + key);
      assertThat(Files.size(folder.resolve("large"))).isGreaterThan(1 << 30);
      admin.delete(NAMESPACES + "/shop").object();
      Polling.eventually(WITHIN, () -> admin.get(NAMESPACES + "/shop").status() == 404);

      long start = System.nanoTime();
      runInSmallHeap("undelete", "ns/shop", "--data-dir=data", "--from=large", "--key-file=" + key);
      System.out.println("undelete from 1 GiB: " + Duration.ofNanos(System.nanoTime() - start));
      assertThat(admin.get(NAMESPACES + "/shop/configmaps").object().objects("items"))
          .hasSize(1_001);
    }
  }

  /// Without the options for short runs, under which the cipher is ten times slower.
  private void runInSmallHeap(String... arguments) throws Exception {
    try (JarProcess command =
        JarProcess.launch(
            new ArrayList<>(List.of(JarProcess.java(), "-Xmx100m")), folder, Map.of(), arguments)) {
      assertThat(command.awaitExit(WITHIN)).as(command.complaints()).isZero();
    }
  }

  private static void fill(ApiClient admin, String namespace, int count, int bytes) {
    ObjectValue map =
        ObjectValue.of("metadata", ObjectValue.of("generateName", Value.of("c")))
            .with("data", ObjectValue.of("k", Value.of("x".repeat(bytes))));
    IntStream.range(0, count)
        .boxed()
        .gather(
            Gatherers.mapConcurrent(
                8,
                _ ->
                    assertDoesNotThrow(
                        () -> admin.post(NAMESPACES + "/" + namespace + "/configmaps", map))))
        .forEach(response -> assertThat(response.status()).as(response.message()).isEqualTo(201));
  }
}
