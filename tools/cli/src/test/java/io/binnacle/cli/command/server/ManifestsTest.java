package io.binnacle.cli.command.server;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.cli.ServerHere;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import io.binnacle.testing.TestResources;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class ManifestsTest {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps/";
  private static final String PODS = "/api/v1/namespaces/shop/pods";
  private static final String APPS = "/apis/apps/v1/namespaces/shop/";
  private static final String SHOP = "/apis/example.com/v1/namespaces/shop/shops/one";
  private static final String MERGE = "application/merge-patch+json";

  @TempDir Path folder;

  private static Path dump() throws Exception {
    return TestResources.path(ManifestsTest.class, "cluster-dump.yaml");
  }

  private static List<ObjectValue> exported(String kind) throws Exception {
    ObjectValue list = (ObjectValue) YamlReader.parse(Files.readString(dump())).value();
    return list.objects("items").stream().filter(item -> item.hasTextAt(kind, "kind")).toList();
  }

  private static List<String> uids(List<ObjectValue> objects) {
    return objects.stream().map(object -> object.text("metadata", "uid").orElseThrow()).toList();
  }

  private static ObjectValue get(ServerHere server, String path) throws Exception {
    return server.admin().get(path).object();
  }

  private static String configMap(String name, String value) {
    return "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {k: %s}}\n---\n"
        .formatted(name, value);
  }

  private ServerHere start(Path manifests) throws Exception {
    return ServerHere.start(folder.resolve("data"), "--manifests", manifests.toString());
  }

  @Test
  void controllersAdoptADumpWithoutChangingIt() throws Exception {
    List<ObjectValue> webPods =
        exported("Pod").stream()
            .filter(pod -> pod.hasTextAt("shop", "metadata", "namespace"))
            .toList();
    Path dump = Files.copy(dump(), folder.resolve("dump.yaml"));
    try (ServerHere server = start(dump)) {
      ObjectValue deployment = get(server, APPS + "deployments/web");
      assertThat(deployment.withoutAt("metadata", "resourceVersion").get("metadata"))
          .isEqualTo(
              exported("Deployment")
                  .getFirst()
                  .withoutAt("metadata", "resourceVersion")
                  .get("metadata"));
      assertThat(get(server, SHOP).integer("metadata", "generation")).contains(2L);
      assertThat(get(server, SHOP).integer("status", "observedGeneration")).contains(2L);
      assertThat(get(server, "/api/v1/namespaces/shop/services/web").text("spec", "clusterIP"))
          .isEqualTo(exported("Service").getLast().text("spec", "clusterIP"));
      assertThat(uids(get(server, "/api/v1/nodes").objects("items")))
          .isEqualTo(uids(exported("Node")));
      assertThat(get(server, "/api/v1/namespaces/doomed").text("status", "phase"))
          .contains("Terminating");
      assertThat(
              server
                  .admin()
                  .get("/apis/apiregistration.k8s.io/v1/apiservices/v1.x.example.com")
                  .status())
          .isEqualTo(404);

      // A new Pod shows that the controllers have run, and that no absent webhook stops them.
      server.admin().send("PATCH", APPS + "deployments/web", MERGE, "{\"spec\":{\"replicas\":4}}");
      eventually(() -> get(server, PODS).objects("items").size() == 4);
      assertThat(uids(get(server, PODS).objects("items"))).containsAll(uids(webPods));
      assertThat(uids(get(server, APPS + "replicasets").objects("items")))
          .isEqualTo(uids(exported("ReplicaSet")));
      String pull = "/api/v1/namespaces/default/pods/pull";
      eventually(() -> get(server, pull).text("status", "hostIP").isPresent());
      ObjectValue container = get(server, pull).objects("status", "containerStatuses").getFirst();
      assertThat(container.text("state", "waiting", "reason")).contains("ImagePullBackOff");
      assertThat(server.admin().delete(SHOP).succeeded()).isTrue();
    }
    try (ServerHere server = start(dump)) {
      assertThat(get(server, APPS + "deployments/web").integer("spec", "replicas")).contains(4L);
      assertThat(server.admin().get(SHOP).status()).isEqualTo(404);
    }
    // Without the dump, the cluster gets neither the default node nor the defaults for tutorials.
    try (ServerHere server = ServerHere.start(folder.resolve("data"))) {
      server.admin().send("PATCH", APPS + "deployments/web", MERGE, "{\"spec\":{\"replicas\":5}}");
      eventually(() -> get(server, PODS).objects("items").size() == 5);
      assertThat(uids(get(server, "/api/v1/nodes").objects("items")))
          .isEqualTo(uids(exported("Node")));
      assertThat(server.admin().get("/apis/storage.k8s.io/v1/storageclasses/standard").status())
          .isEqualTo(404);
    }
  }

  @Test
  void aCopyIsAsBrokenAsItsSource() throws Exception {
    String pods = "/api/v1/namespaces/default/pods";
    try (ServerHere server =
        start(
            Files.copy(
                TestResources.path(ManifestsTest.class, "broken-cluster.yaml"),
                folder.resolve("dump.yaml")))) {
      // A stored format: the name is a hash of "default/ReplicaSet/web/".
      assertThat(
              get(
                      server,
                      "/api/v1/namespaces/kube-system/configmaps/binnacle-failures-da58530a10dcf96c")
                  .text("data", "web-1"))
          .contains(
              """
              {"binnacle.io/duration.c":"1s","binnacle.io/exit-code.c":"137","binnacle.io/exit-reason.c":"OOMKilled","binnacle.io/ready-delay.c":"never"}\
              """);
      server.admin().delete(pods + "/web-1-a?gracePeriodSeconds=0").object();
      Polling.eventually(
          () ->
              get(server, pods + "?labelSelector=app")
                  .toJson()
                  .contains("\"reason\":\"OOMKilled\""));
      String repair =
          "{\"spec\": {\"template\": {\"spec\": {\"containers\": [{\"name\": \"c\", \"image\": \"web:2\"}]}}}}";
      String deployment = "/apis/apps/v1/namespaces/default/deployments/web";
      server.admin().send("PATCH", deployment, MERGE, repair).object();
      Polling.eventually(
          () -> get(server, deployment).integer("status", "readyReplicas").isPresent());
      assertThat(get(server, pods + "/stuck").toJson())
          .contains("\"message\":\"secret \\\"db\\\" not found\"");

      String claims = "/api/v1/namespaces/default/persistentvolumeclaims";
      String claim =
          "{metadata: {name: data}, spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
      server.admin().send("POST", claims, "application/yaml", claim).object();
      Polling.eventually(() -> get(server, claims + "/data").hasTextAt("Bound", "status", "phase"));
      assertThat(get(server, "/api/v1/persistentvolumes").toJson())
          .contains(
              "{\"key\":\"topology.kubernetes.io/zone\",\"operator\":\"In\",\"values\":[\"b\"]}");

      assertThat(
              ServerHere.run(
                  1,
                  "kubernetes",
                  "upgrade",
                  "1.38",
                  "--dry-run",
                  "--data-dir=" + folder.resolve("data")))
          .contains("n1");
    }
  }

  @Test
  void aClusterThatHasDataRejectsADump() throws Exception {
    start(Files.writeString(folder.resolve("app.yaml"), configMap("a", "b"))).close();

    Path dump = Files.copy(dump(), folder.resolve("dump.yaml"));
    assertThatThrownBy(() -> start(dump)).hasMessageContaining("only into a new cluster");

    try (ServerHere server = ServerHere.start(folder.resolve("data"))) {
      assertThat(get(server, "/api/v1/nodes").objects("items")).hasSize(1);
      assertThat(server.admin().get(SHOP).status()).isEqualTo(404);
    }
  }

  @Test
  void aDumpThatFailedToLoadContinuesButTakesNoAdditions() throws Exception {
    String exported =
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: %1$s, uid: %1$s, creationTimestamp: "2024-01-01T00:00:00Z"}
        data: {"%2$s": c}
        """;
    String invalid = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: m}, data: {a b: c}}";
    Path file =
        Files.writeString(folder.resolve("dump.yaml"), exported.formatted("one", "a") + invalid);
    assertThatThrownBy(() -> start(file)).hasMessageContaining("a valid config key");

    try (ServerHere server = start(Files.writeString(file, exported.formatted("one", "a")))) {
      assertThat(get(server, CONFIG_MAPS + "one").text("metadata", "uid")).contains("one");
    }

    Files.writeString(file, exported.formatted("two", "a"));
    assertThatThrownBy(() -> start(file)).hasMessageContaining("only into a new cluster");
  }

  @Test
  void aManifestDoesNotReplaceTheStatusOfAnExistingObject() throws Exception {
    String node =
        "{apiVersion: v1, kind: Node, metadata: {name: n1, labels: {a: b}}, status: {phase: %s}}";
    try (ServerHere server = ServerHere.start(folder.resolve("data"))) {
      server.admin().send("POST", "/api/v1/nodes", "application/yaml", node.formatted("Running"));
    }

    try (ServerHere server =
        start(Files.writeString(folder.resolve("m.yaml"), node.formatted("Pending")))) {
      assertThat(get(server, "/api/v1/nodes/n1").text("status", "phase")).contains("Running");
    }
  }

  @Test
  void aRestartAppliesOnlyWhatHasChanged() throws Exception {
    Path file = folder.resolve("app.yaml");
    String unchanged = configMap("edited", "a") + configMap("deleted", "a");
    Files.writeString(file, unchanged + configMap("changed", "a"));
    try (ServerHere server = start(file)) {
      server.admin().send("PATCH", CONFIG_MAPS + "edited", MERGE, "{\"data\":{\"k\":\"b\"}}");
      assertThat(server.admin().delete(CONFIG_MAPS + "deleted").succeeded()).isTrue();
    }
    Files.writeString(file, unchanged + configMap("changed", "c") + configMap("added", "d"));
    try (ServerHere server = start(file)) {
      assertThat(get(server, CONFIG_MAPS + "edited").text("data", "k")).contains("b");
      assertThat(server.admin().get(CONFIG_MAPS + "deleted").status()).isEqualTo(404);
      assertThat(get(server, CONFIG_MAPS + "changed").text("data", "k")).contains("c");
      assertThat(get(server, CONFIG_MAPS + "added").text("data", "k")).contains("d");
    }
  }

  @Test
  void suppliesWhatTheManifestsLackAndOrdersThem() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("app.yaml"),
            """
            apiVersion: v1
            kind: Pod
            metadata:
              name: orphan
              namespace: shop
              uid: u1
              creationTimestamp: "2024-01-01T00:00:00Z"
              ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: gone, uid: u2}]
            spec: {nodeName: far, containers: [{name: c, image: c}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: owned
              ownerReferences: [{apiVersion: example.com/v1, kind: Shop, name: one, uid: u3}]
            spec: {containers: [{name: c, image: c}]}
            ---
            {apiVersion: example.com/v1, kind: Shop, metadata: {name: one}, status: {open: true}}
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: shops.example.com}
            spec:
              group: example.com
              scope: Cluster
              names: {kind: Shop, plural: shops}
              versions:
                - name: v1
                  served: true
                  storage: true
                  subresources: {status: {}}
                  schema:
                    openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
            """);
    try (ServerHere server = start(file)) {
      ObjectValue orphan = get(server, PODS + "/orphan");
      assertThat(orphan.at("metadata", "ownerReferences")).isEmpty();
      assertThat(orphan.text("metadata", "annotations", "binnacle.io/missing-owners").orElseThrow())
          .contains("\"gone\"");
      assertThat(server.admin().get("/api/v1/namespaces/shop").status()).isEqualTo(200);
      assertThat(server.admin().get("/api/v1/nodes/far").status()).isEqualTo(200);

      ObjectValue shop = get(server, "/apis/example.com/v1/shops/one");
      assertThat(shop.flag("status", "open")).isTrue();
      ObjectValue owned = get(server, "/api/v1/namespaces/default/pods/owned");
      assertThat(owned.objects("metadata", "ownerReferences").getFirst().text("uid"))
          .isEqualTo(shop.text("metadata", "uid"));
    }
  }

  @Test
  void reportsRejectedObjectsWithTheirLine() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("app.yaml"),
            configMap("good", "a")
                + """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: bad}
                data: {"a b": c}
                """);
    assertThatThrownBy(() -> start(file))
        .hasMessageContaining(file + ":6: ConfigMap \"bad\": ")
        .hasMessageContaining("a valid config key");
  }

  @Test
  void aMistakeInAFileLeavesNoDataDirectory() throws Exception {
    Path file = Files.writeString(folder.resolve("app.yaml"), configMap("a", "1"));
    Path data = folder.resolve("data");
    String[] flags = {"--manifests=" + file, "--data-dir=" + data};
    assertThat(ServerHere.run(2, "dev", flags[0], flags[1])).contains(file + ":1: ConfigMap");
    assertThat(ServerHere.run(2, "config", "check", flags[0], flags[1])).contains(file + ":1: ");
    assertThat(data).doesNotExist();
  }

  @Test
  void aRepeatedEnvironmentVariableIsAcceptedAsByKubectlApply() throws Exception {
    for (String image : List.of("first", "changed")) {
      String manifest =
          """
          apiVersion: v1
          kind: PodTemplate
          metadata: {name: twice}
          template:
            spec: {containers: [{name: c, image: %s, env: [{name: A, value: x}, {name: A, value: z}]}]}
          """
              .formatted(image);
      Path file = Files.writeString(folder.resolve("m.yaml"), manifest);
      try (ServerHere server = start(file)) {
        ObjectValue container =
            get(server, "/api/v1/namespaces/default/podtemplates/twice")
                .objects("template", "spec", "containers")
                .getFirst();
        assertThat(container.text("image")).contains(image);
        assertThat(container.items("env")).hasSize(2);
      }
    }
  }

  @Test
  void configCheckRejectsWhatANewClusterWouldReject() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("m.yaml"),
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: missing}}");
    Path data = folder.resolve("data");

    assertThat(ServerHere.run(2, "config", "check", "--data-dir=" + data, "--manifests=" + file))
        .contains("m.yaml:1: ", "namespaces \"missing\" not found");
    assertThat(data).doesNotExist();
  }
}
