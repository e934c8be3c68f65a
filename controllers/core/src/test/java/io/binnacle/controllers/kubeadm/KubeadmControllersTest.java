package io.binnacle.controllers.kubeadm;

import static io.binnacle.controllers.cluster.TestCluster.call;
import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.manifest.Manifest;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmControllersTest {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final GroupVersionResource DEPLOYMENTS =
      new GroupVersionResource("apps", "v1", "deployments");
  private static final GroupVersionResource DAEMON_SETS =
      new GroupVersionResource("apps", "v1", "daemonsets");
  private static final ObjectKey CLUSTER_INFO = new ObjectKey("kube-public", "cluster-info");
  private static final ObjectKey COREDNS = new ObjectKey("kube-system", "coredns");
  private static final ObjectKey KUBE_PROXY = new ObjectKey("kube-system", "kube-proxy");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    Path bundle = Files.writeString(directory.resolve("bundle.crt"), "old");
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "kubeadm-controller",
                    parse("control-plane-endpoint: api")
                        .with("root-ca-file", Value.of(bundle.toString())),
                "addon-controller", parse("{control-plane-endpoint: api, addons: [coredns]}")));
    eventually("CoreDNS is installed", () -> find(DEPLOYMENTS, COREDNS).isPresent());
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Order(1)
  void hasThePermissionsToCreateAllObjects() {
    KubeadmSettings settings =
        new KubeadmSettings(
            "api", Optional.empty(), "10.96.0.0/16", "r.io", Optional.empty(), Optional.empty());
    for (Manifest manifest : JoinManifests.of(settings, KubernetesRelease.DEFAULT.version())) {
      String resource = manifest.object().text("kind").orElseThrow().toLowerCase(Locale.ROOT) + "s";
      GroupVersionResource type =
          resource.contains("role")
              ? new GroupVersionResource("rbac.authorization.k8s.io", "v1", resource)
              : CONFIG_MAPS;
      eventually(resource + " " + manifest.key(), () -> find(type, manifest.key()).isPresent());
    }
  }

  @Test
  void followsOnlyTheFileOfTheCaBundleAndKeepsSignatures() throws Exception {
    cluster.create(
        CONFIG_MAPS,
        "{metadata: {name: kube-root-ca.crt, namespace: kube-system}, data: {ca.crt: forged}}");
    patch(
        CONFIG_MAPS, CLUSTER_INFO, "data: {jws-kubeconfig-abcdef: signature, kubeconfig: forged}");
    assertThat(publishedClusters()).isEqualTo(clustersWith("b2xk"));

    Files.writeString(directory.resolve("bundle.crt"), "new");

    eventually("it has the new bundle", () -> publishedClusters().equals(clustersWith("bmV3")));
    assertThat(find(CONFIG_MAPS, CLUSTER_INFO).orElseThrow().text("data", "jws-kubeconfig-abcdef"))
        .contains("signature");
  }

  private static List<ObjectValue> publishedClusters() {
    ObjectValue info = find(CONFIG_MAPS, CLUSTER_INFO).orElseThrow();
    return parse(info.text("data", "kubeconfig").orElseThrow()).objects("clusters");
  }

  private static List<ObjectValue> clustersWith(String bundle) {
    return List.of(
        parse(
            "{name: '', cluster: {server: 'https://api:6443', certificate-authority-data: %s}}"
                .formatted(bundle)));
  }

  @Test
  void aDeletedApprovalBindingStaysDeleted() {
    var bindings =
        new GroupVersionResource("rbac.authorization.k8s.io", "v1", "clusterrolebindings");
    cluster.delete(bindings, "kubeadm:node-autoapprove-bootstrap", "");
    cluster.delete(bindings, "kubeadm:kubelet-bootstrap", "");

    assertThat(cluster.find(bindings, "kubeadm:kubelet-bootstrap")).isPresent();
    cluster.assertResyncWritesNothing();
    assertThat(cluster.find(bindings, "kubeadm:node-autoapprove-bootstrap")).isEmpty();
  }

  @Test
  void revertsChangesButNotScaling() {
    patch(DEPLOYMENTS, COREDNS, "spec: {replicas: 5, template: {spec: {dnsPolicy: ClusterFirst}}}");

    ObjectValue deployment = find(DEPLOYMENTS, COREDNS).orElseThrow();
    assertThat(deployment.integer("spec", "replicas")).contains(5L);
    assertThat(deployment.text("spec", "template", "spec", "dnsPolicy")).contains("Default");
  }

  @ParameterizedTest
  @CsvSource({"null", "\"false\""})
  void leavesAnObjectAloneUntilItIsAnnotatedAsManaged(String annotation) {
    String metadata = "metadata: {annotations: {binnacle.io/managed: %s}}";

    patch(CONFIG_MAPS, COREDNS, metadata.formatted(annotation) + "\ndata: {Corefile: mine}");
    assertThat(corefile()).isEqualTo("mine");

    patch(CONFIG_MAPS, COREDNS, metadata.formatted("'true'"));
    assertThat(corefile()).contains("kubernetes cluster.local");
  }

  @Test
  void deletesOnlyTheManagedObjectsOfADisabledAddon() throws Exception {
    cluster.create(CONFIG_MAPS, "metadata: {name: kube-proxy, namespace: kube-system}");
    AddonSettings settings =
        new AddonSettings(
            "api",
            Optional.empty(),
            "10.96.0.0/16",
            "r.io",
            List.of(),
            Optional.empty(),
            Optional.empty());
    for (Manifest manifest :
        Addon.KUBE_PROXY.manifests(settings, KubernetesRelease.DEFAULT.version())) {
      manifest.apply(cluster.client());
    }

    assertThat(find(DAEMON_SETS, KUBE_PROXY)).isEmpty();
    assertThat(find(CONFIG_MAPS, KUBE_PROXY).orElseThrow().has("data")).isFalse();
  }

  private static String corefile() {
    return find(CONFIG_MAPS, COREDNS).orElseThrow().text("data", "Corefile").orElseThrow();
  }

  private static Optional<ObjectValue> find(GroupVersionResource resource, ObjectKey key) {
    return call(() -> cluster.client().fetch(resource, key, ""));
  }

  private static void patch(GroupVersionResource resource, ObjectKey key, String yaml) {
    call(() -> cluster.client().patch(resource, key, "", Patch.merge(parse(yaml))));
  }
}
