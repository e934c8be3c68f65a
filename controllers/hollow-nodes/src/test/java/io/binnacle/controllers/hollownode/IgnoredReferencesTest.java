package io.binnacle.controllers.hollownode;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Event;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Without `require-references`, a pod runs, and Events report what a kubelet would wait for.
class IgnoredReferencesTest {
  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            KubernetesRelease.of("1.37").defaults(),
            Map.of("hollow-nodes", TestCluster.parse("{count: 1, require-references: false}")));
    eventually("the node exists", () -> cluster.list(Node.TYPE.resource()).size() == 1);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /// Returns the warnings of a pod that has become ready.
  private static List<String> warningsOf(String name, String annotations) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s, annotations: {%s}}
            spec:
              nodeName: hollow-0
              containers:
              - name: main
                image: app
                envFrom: [{configMapRef: {name: settings}}]
                volumeMounts: [{name: key, mountPath: /key}, {name: trust, mountPath: /trust}]
              volumes:
              - {name: key, secret: {secretName: key}}
              - {name: trust, projected: {sources: [{clusterTrustBundle: {name: ca, path: ca}}]}}
            """
            .formatted(name, annotations));
    eventually("it is ready", () -> Pods.isReady(Pod.of(cluster.get(Pod.TYPE.resource(), name))));
    cluster.patch(Pod.TYPE.resource(), name, "", "metadata: {labels: {reconciled: again}}");
    return cluster.list(Event.TYPE.resource()).stream()
        .map(Event::of)
        .filter(
            event -> event.involvedObject().name().equals(name) && event.type().equals("Warning"))
        .map(event -> event.reason() + " x" + event.count() + " " + event.message())
        .toList();
  }

  @Test
  void eachProblemHasOneWarning() {
    String start =
        "ReferenceIgnored x1 The simulated pod starts, but on a real node it can stay Pending: ";
    assertThat(warningsOf("web", ""))
        .containsExactlyInAnyOrder(
            start + "configmap \"settings\" not found",
            start + "MountVolume.SetUp failed for volume \"key\" : secret \"key\" not found",
            start
                + "volume \"trust\" needs a ClusterTrustBundle or a pod certificate, which hollow nodes do not check");
  }

  @Test
  void theAnnotationSilencesThem() {
    assertThat(warningsOf("known", "binnacle.io/require-references: 'false'")).isEmpty();
  }
}
