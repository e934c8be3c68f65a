package io.binnacle.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A server with only the core group and CRDs, and without Pods. The requests of [TestCluster]
/// count as the server's own, so they can create the objects that a disabled API has left in the
/// store.
class DisabledApisTest {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final GroupVersionResource DEPLOYMENTS = apps("deployments");

  private static TestCluster cluster;

  private static GroupVersionResource apps(String resource) {
    return new GroupVersionResource("apps", "v1", resource);
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    KubernetesFeatures all = KubernetesRelease.DEFAULT.defaults();
    cluster =
        TestCluster.start(
            directory,
            KubernetesFeatures.of(
                all.version(),
                all.enabledGates(),
                all.resources().stream()
                    .filter(
                        resource -> List.of("", "apiextensions.k8s.io").contains(resource.group()))
                    .filter(
                        resource ->
                            !List.of("pods", "persistentvolumeclaims")
                                .contains(resource.resource()))
                    .collect(Collectors.toSet())),
            "deployment-controller",
            "persistentvolumeclaim-protection-controller",
            "garbage-collector-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static final class Remote implements ClientConnection {
    @Override
    public String host() {
      return "";
    }

    @Override
    public void onDisconnect(Runnable action) {}
  }

  @ParameterizedTest
  @CsvSource({
    "/readyz, 200",
    "/api/v1/configmaps, 200",
    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions, 200",
    "/openapi/v2, 200",
    "/openapi/v3/api/v1, 200",
    "/api/v1/pods, 404",
    "/api/v1/namespaces/default/pods/a/log, 404",
    "/apis/apps, 404",
    "/apis/apps/v1, 404",
    "/apis/apps/v1/deployments, 404",
    "/apis/rbac.authorization.k8s.io/v1/clusterroles, 404",
    "/openapi/v3/apis/apps/v1, 404"
  })
  void clientsSeeOnlyTheEnabledResources(String path, int status) {
    RawRequest request =
        new RawRequest(
            "GET",
            path,
            Query.none(),
            new Headers(Map.of()),
            RequestBody.none(),
            InetAddress.getLoopbackAddress(),
            List.of(),
            new Remote());

    assertThat(cluster.handle(request).status()).isEqualTo(status);
  }

  @Test
  void onlyEnabledVersionsHaveAnApiService() throws Exception {
    GroupVersionResource apiServices =
        new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");

    assertThat(cluster.client().fetchAll(apiServices, "", ""))
        .map(service -> service.text("metadata", "name").orElseThrow())
        .containsExactlyInAnyOrder("v1.", "v1.apiextensions.k8s.io");
  }

  @Test
  void aDisabledOwnerIsNotReconciledAndKeepsItsDependents() throws Exception {
    ObjectValue owner = cluster.client().create(DEPLOYMENTS, "default", deployment());
    createDependent("kept", owner.text("metadata", "uid").orElseThrow());
    createDependent("orphan", "another-uid");

    assertThat(names(CONFIG_MAPS, "default"))
        .as("as in Kubernetes, which cannot look up either owner")
        .containsExactly("kept", "orphan");
    assertThat(names(apps("replicasets"), "default")).isEmpty();
  }

  @Test
  void deletingANamespaceDeletesItsDisabledObjects() throws Exception {
    GroupVersionResource namespaces = GroupVersionResource.core("namespaces");
    cluster.client().create(namespaces, "", TestCluster.parse("metadata: {name: old}"));
    cluster.client().create(DEPLOYMENTS, "old", deployment());
    String claim =
        """
        metadata: {name: data, finalizers: [kubernetes.io/pvc-protection]}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """;
    cluster
        .client()
        .create(
            GroupVersionResource.core("persistentvolumeclaims"), "old", TestCluster.parse(claim));

    cluster.client().delete(namespaces, new ObjectKey("", "old"), ObjectValue.empty());

    TestCluster.eventually("the namespace is gone", () -> !names(namespaces, "").contains("old"));
    assertThat(names(DEPLOYMENTS, "old")).isEmpty();
  }

  private static ObjectValue deployment() {
    return TestCluster.parse(
        """
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: web, image: web}]}
        """);
  }

  private static void createDependent(String name, String ownerUid) throws Exception {
    String yaml =
        "metadata: {name: %s, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: %s}]}"
            .formatted(name, ownerUid);
    cluster.client().create(CONFIG_MAPS, "default", TestCluster.parse(yaml));
  }

  private static List<String> names(GroupVersionResource resource, String namespace)
      throws ControllerClient.ApiFailure {
    return cluster.client().fetchAll(resource, namespace, "").stream()
        .map(object -> object.text("metadata", "name").orElseThrow())
        .toList();
  }
}
