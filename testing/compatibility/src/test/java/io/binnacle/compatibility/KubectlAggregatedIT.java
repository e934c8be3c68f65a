package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangements;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Commands for an API that another server serves. The first build of that server takes minutes.
@Arrangements.AlsoFollower
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class KubectlAggregatedIT extends KubectlTest {
  private static final String API_SERVICE = "v1beta1.metrics.k8s.io";

  private MetricsServer metrics;

  @BeforeEach
  void register(ServerPool servers) throws Exception {
    metrics = MetricsServer.start(servers.of(arrangement), folder);
    String registration =
        """
        apiVersion: v1
        kind: Service
        metadata: {name: %1$s, namespace: kube-system}
        spec: {type: ExternalName, externalName: localhost}
        ---
        apiVersion: apiregistration.k8s.io/v1
        kind: APIService
        metadata: {name: %2$s}
        spec:
          group: metrics.k8s.io
          version: v1beta1
          groupPriorityMinimum: 100
          versionPriority: 100
          insecureSkipTLSVerify: true
          service: {name: %1$s, namespace: kube-system, port: %3$d}
        """
            .formatted(namespace, API_SERVICE, metrics.port());
    kubectl.anywhere().okWith(registration, "create", "-f", "-");
    kubectl.ok("wait", "--for=condition=Available", "apiservice", API_SERVICE);
  }

  @AfterEach
  void unregister() throws Exception {
    kubectl.ok("delete", "apiservice", API_SERVICE);
    kubectl.ok("delete", "service", namespace, "--namespace=kube-system");
    metrics.close();
  }

  private void create(String manifest) throws Exception {
    kubectl.okWith(manifest, "create", "-f", "-");
  }

  private void createPodMetrics(String name) throws Exception {
    create(
        """
        apiVersion: metrics.k8s.io/v1beta1
        kind: PodMetrics
        metadata: {name: %s}
        timestamp: "2026-01-01T00:00:00Z"
        window: 30s
        containers:
        - {name: a, usage: {cpu: 20m, memory: 64Mi}}
        - {name: b, usage: {cpu: 5m, memory: 36Mi}}
        """
            .formatted(name));
  }

  @Test
  void showsWhatNodesAndPodsUse() throws Exception {
    String node = namespace + "-node";
    create(
        """
        apiVersion: v1
        kind: Node
        metadata: {name: %1$s}
        status: {allocatable: {cpu: "1", memory: 4Gi}}
        ---
        apiVersion: metrics.k8s.io/v1beta1
        kind: NodeMetrics
        metadata: {name: %1$s}
        timestamp: "2026-01-01T00:00:00Z"
        window: 30s
        usage: {cpu: 250m, memory: 1Gi}
        """
            .formatted(node));
    createPodMetrics("web");
    assertThat(rows(kubectl.ok("top", "node", node)))
        .containsExactly(List.of(node, "250m", "25%", "1024Mi", "25%"));
    assertThat(rows(kubectl.ok("top", "pods"))).containsExactly(List.of("web", "25m", "100Mi"));
    kubectl.ok("delete", "node", node);
  }

  @Test
  void changesArriveAtWatches() throws Exception {
    try (Kubectl.Following watch =
        kubectl.follow("get", "pods.metrics.k8s.io", "--watch", "--output=name")) {
      createPodMetrics("first");
      watch.awaitOutput(".*/first");
      createPodMetrics("second");
      watch.awaitOutput(".*/second");
    }
    kubectl.ok("delete", "pods.metrics.k8s.io", "first");
    assertThat(kubectl.ok("get", "pods.metrics.k8s.io", "--output=name").lines())
        .containsExactly("podmetrics.metrics.k8s.io/second");
  }

  @Test
  void deletesWhatANamespaceHasThere() throws Exception {
    createPodMetrics("web");
    kubectl.ok("delete", "namespace", namespace);
    assertThat(kubectl.ok("get", "pods.metrics.k8s.io", "--output=name")).isEmpty();
    kubectl.ok("create", "namespace", namespace);
  }

  @Test
  void rejectsUnauthorizedUsers() throws Exception {
    assertThat(kubectl.fails("get", "nodes.metrics.k8s.io", "--as=nobody"))
        .contains(
            "nodes.metrics.k8s.io is forbidden: User \"nobody\" cannot list resource \"nodes\" in"
                + " API group \"metrics.k8s.io\" at the cluster scope");
  }
}
