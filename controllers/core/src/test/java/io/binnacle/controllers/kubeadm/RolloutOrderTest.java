package io.binnacle.controllers.kubeadm;

import static io.binnacle.controllers.cluster.TestCluster.call;
import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.apps.v1.Deployment;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutOrderTest {
  private static final GroupVersionResource DAEMON_SETS = DaemonSet.TYPE.resource();
  private static final GroupVersionResource DEPLOYMENTS = Deployment.TYPE.resource();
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
                "addon-controller",
                parse("{control-plane-endpoint: api, addons: [coredns, kube-proxy]}")));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static ObjectValue patch(
      GroupVersionResource resource, ObjectKey key, String subresource, String yaml) {
    return call(
        () ->
            cluster.client().patch(resource, key, subresource, Patch.strategicMerge(parse(yaml))));
  }

  private static void reportCoreDns(int generationsBehind, int oldPods, String reason) {
    long generation =
        Deployment.of(call(() -> cluster.client().fetch(DEPLOYMENTS, COREDNS, "")).orElseThrow())
            .metadata()
            .generation();
    patch(
        DEPLOYMENTS,
        COREDNS,
        "status",
        """
            status:
              observedGeneration: %d
              replicas: %d
              updatedReplicas: 2
              conditions: [{type: Progressing, status: "True", reason: %s}]
            """
            .formatted(generation - generationsBehind, 2 + oldPods, reason));
  }

  private static void outdateKubeProxy(int readyPods) {
    patch(DAEMON_SETS, KUBE_PROXY, "status", "status: {numberReady: %d}".formatted(readyPods));
    patch(
        DAEMON_SETS,
        KUBE_PROXY,
        "",
        "spec: {template: {spec: {containers: [{name: kube-proxy, image: outdated}]}}}");
  }

  private static boolean isKubeProxyOutdated() {
    return DaemonSet.of(
            call(() -> cluster.client().fetch(DAEMON_SETS, KUBE_PROXY, "")).orElseThrow())
        .spec()
        .template()
        .spec()
        .containers()
        .anyMatch(container -> container.image().equals("outdated"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1, ReplicaSetUpdated, 0, NewReplicaSetAvailable",
    "0, 1, ReplicaSetUpdated, 1, ProgressDeadlineExceeded",
    "0, 1, NewReplicaSetAvailable, 0, NewReplicaSetAvailable",
    "1, 0, NewReplicaSetAvailable, 0, NewReplicaSetAvailable"
  })
  void kubeProxyWaitsUntilCoreDnsHasFinishedOrFailed(
      int generationsBehind, int oldPods, String reason, int oldPodsAtEnd, String reasonAtEnd) {
    reportCoreDns(generationsBehind, oldPods, reason);
    outdateKubeProxy(1);
    assertThat(isKubeProxyOutdated()).isTrue();

    reportCoreDns(0, oldPodsAtEnd, reasonAtEnd);

    assertThat(isKubeProxyOutdated()).isFalse();
  }

  @Test
  void aKubeProxyThatRunsNowhereDoesNotWait() {
    reportCoreDns(0, 1, "ReplicaSetUpdated");

    outdateKubeProxy(0);

    assertThat(isKubeProxyOutdated()).isFalse();
  }
}
