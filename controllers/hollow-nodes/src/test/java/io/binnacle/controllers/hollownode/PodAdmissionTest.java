package io.binnacle.controllers.hollownode;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodAdmissionTest {
  private static final ObjectValue NODE =
      TestCluster.parse(
          """
          metadata: {name: n, labels: {disk: ssd}}
          status: {allocatable: {cpu: "2", memory: 1Gi, pods: "2", example.com/gpu: "1"}}
          """);

  private static final Pod RUNNING = other("{phase: Running, startTime: '2026-01-01T00:00:00Z'}");

  private static Pod other(String status) {
    return Pod.of(
        TestCluster.parse(
            """
        spec: {containers: [{resources: {requests: {cpu: 1500m}}, ports: [{hostPort: 80}]}]}
        status: %s
        """
                .formatted(status)));
  }

  private static String verdict(ObjectValue node, List<Pod> others, String pod) {
    AdmittedPods admitted = new AdmittedPods();
    others.forEach(other -> admitted.update(Optional.empty(), Optional.of(other)));
    return new PodAdmission(ParsedNode.of(Node.of(node)), admitted.on(""))
        .check(Pod.of(TestCluster.parse(pod)))
        .map(rejection -> rejection.reason() + ": " + rejection.message())
        .orElse("admitted");
  }

  @Test
  void aPodUsesItsNodeFromItsStartToItsEnd() {
    AdmittedPods admitted = new AdmittedPods();
    AdmittedPods.Usage none = admitted.on("");
    admitted.update(Optional.of(other("{phase: Pending}")), Optional.of(RUNNING));
    AdmittedPods.Usage one = admitted.on("");
    assertThat(one.requests().milliCpu()).isEqualTo(1500);
    assertThat(one.ports()).hasSize(1);

    admitted.update(Optional.of(RUNNING), Optional.of(RUNNING));
    assertThat(admitted.on("")).isEqualTo(one);

    Pod ended = other("{phase: Failed, startTime: '2026-01-01T00:00:00Z'}");
    admitted.update(Optional.of(RUNNING), Optional.of(ended));
    admitted.update(Optional.of(ended), Optional.empty());
    assertThat(admitted.on("")).isEqualTo(none);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          spec: {containers: [{resources: {requests: {cpu: 500m}}}]} | admitted
          spec: {containers: [{resources: {requests: {cpu: 501m}}}]} | OutOfcpu: Node didn't have enough resource: cpu, requested: 501, used: 1500, capacity: 2000
          spec: {containers: [{resources: {requests: {example.com/gpu: 2}}}]} | OutOfexample.com/gpu: Node didn't have enough resource: example.com/gpu, requested: 2, used: 0, capacity: 1
          spec: {containers: [{resources: {requests: {example.com/license: 2}}}]} | admitted
          {spec: {containers: [{resources: {requests: {example.com/gpu: 2}}}]}, status: {extendedResourceClaimStatus: {requestMappings: [{resourceName: example.com/gpu}]}}} | admitted
          spec: {containers: [{ports: [{hostPort: 80}]}]} | NodePorts: Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports
          spec: {containers: [{ports: [{hostPort: 80, protocol: UDP}]}]} | admitted
          spec: {nodeSelector: {disk: ssd}, os: {name: linux}} | admitted
          spec: {nodeSelector: {disk: tape}} | NodeAffinity: Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector
          spec: {os: {name: windows}} | PodOSNotSupported: Failed to admit pod as the OS field doesn't match node OS
          metadata: {labels: {kubernetes.io/os: windows}} | PodOSSelectorNodeLabelDoesNotMatch: Failed to admit pod as the `kubernetes.io/os` label doesn't match node label
          """)
  void besideARunningPod(String pod, String verdict) {
    assertThat(verdict(NODE, List.of(RUNNING), pod)).isEqualTo(verdict);
  }

  @Test
  void onlyPodsThatRunTakeRoom() {
    Pod ended = other("{phase: Failed, startTime: '2026-01-01T00:00:00Z'}");
    Pod waiting = other("{phase: Pending}");

    assertThat(verdict(NODE, List.of(RUNNING, ended, waiting), "spec: {}")).isEqualTo("admitted");
    assertThat(verdict(NODE, List.of(RUNNING, RUNNING), "spec: {}")).startsWith("OutOfpods: ");
  }

  @Test
  void onlyTaintsThatEvictKeepAPodOut() {
    String taints = "{taints: [{key: a, effect: NoSchedule}, {key: b, effect: NoExecute}]}";
    ObjectValue node = NODE.with("spec", TestCluster.parse(taints));

    assertThat(verdict(node, List.of(), "spec: {}")).startsWith("TaintToleration: ");
    assertThat(verdict(node, List.of(), "spec: {tolerations: [{key: b, operator: Exists}]}"))
        .isEqualTo("admitted");
  }

  @Test
  void aRejectedPodHasFailed(@TempDir Path directory) throws Exception {
    try (TestCluster cluster =
        TestCluster.start(directory, Map.of("hollow-nodes", TestCluster.parse("{count: 1}")))) {
      cluster.create(
          Pod.TYPE.resource(),
          """
              metadata: {name: foreign}
              spec: {nodeName: hollow-0, os: {name: windows}, containers: [{name: a, image: b}]}
              """);

      TestCluster.eventually(
          "the pod has failed",
          () -> Pods.hasEnded(Pod.of(cluster.get(Pod.TYPE.resource(), "foreign"))));

      ObjectValue pod = cluster.get(Pod.TYPE.resource(), "foreign");
      assertThat(Pod.of(pod).status().phase()).isEqualTo("Failed");
      assertThat(pod.text("status", "reason")).contains("PodOSNotSupported");
      assertThat(pod.text("status", "message").orElseThrow()).startsWith("Pod was rejected: ");
    }
  }
}
