package io.binnacle.controllers.kubeadm;

import static io.binnacle.controllers.cluster.TestCluster.call;
import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.manifest.Manifest;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "kubeadm-controller", parse("control-plane-endpoint: api"),
                "addon-controller", parse("{control-plane-endpoint: api, addons: [coredns]}")));
    eventually("CoreDNS is installed", () -> find(DEPLOYMENTS, COREDNS).isPresent());
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void hasThePermissionsToCreateAllObjects() {
    KubeadmSettings settings =
        new KubeadmSettings("api", Optional.empty(), "10.96.0.0/16", "r.io", Optional.empty());
    for (Manifest manifest : JoinManifests.of(settings)) {
      String resource = manifest.object().text("kind").orElseThrow().toLowerCase(Locale.ROOT) + "s";
      GroupVersionResource type =
          resource.contains("role")
              ? new GroupVersionResource("rbac.authorization.k8s.io", "v1", resource)
              : CONFIG_MAPS;
      eventually(resource + " " + manifest.key(), () -> find(type, manifest.key()).isPresent());
    }
  }

  @Test
  void followsTheCaBundleAndKeepsSignatures() {
    var _ =
        cluster.create(
            CONFIG_MAPS,
            "{metadata: {name: kube-root-ca.crt, namespace: kube-system}, data: {ca.crt: old}}");
    eventually("cluster-info exists", () -> find(CONFIG_MAPS, CLUSTER_INFO).isPresent());
    patch(CONFIG_MAPS, CLUSTER_INFO, "data: {jws-kubeconfig-abcdef: signature}");

    patch(CONFIG_MAPS, new ObjectKey("kube-system", "kube-root-ca.crt"), "data: {ca.crt: new}");

    ObjectValue info = find(CONFIG_MAPS, CLUSTER_INFO).orElseThrow();
    assertThat(info.text("data", "jws-kubeconfig-abcdef")).contains("signature");
    assertThat(parse(info.text("data", "kubeconfig").orElseThrow()).objects("clusters"))
        .containsExactly(
            parse(
                "{name: '', cluster: {server: 'https://api:6443', certificate-authority-data: bmV3}}"));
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
    var _ = cluster.create(CONFIG_MAPS, "metadata: {name: kube-proxy, namespace: kube-system}");
    AddonSettings settings =
        new AddonSettings(
            "api",
            Optional.empty(),
            "10.96.0.0/16",
            "r.io",
            List.of(),
            Optional.empty(),
            Optional.empty());
    for (Manifest manifest : Addon.KUBE_PROXY.manifests(settings)) {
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
    var _ = call(() -> cluster.client().patch(resource, key, "", Patch.merge(parse(yaml))));
  }
}
