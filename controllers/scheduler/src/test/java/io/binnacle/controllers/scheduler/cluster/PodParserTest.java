package io.binnacle.controllers.scheduler.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.core.v1.Pod;
import org.junit.jupiter.api.Test;

class PodParserTest {
  private final PodParser parser = new PodParser(new KubernetesVersion(1, 36, 0));

  private static Pod pod(String namespace, String name, String app) {
    return Pod.of(
        TestCluster.parse(
            """
            metadata: {namespace: %1$s, name: %2$s, labels: {app: %3$s}}
            spec:
              nodeName: node-of-%2$s
              containers:
              - {name: c, resources: {requests: {cpu: 1}}, volumeMounts: [{name: token-of-%2$s}]}
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: zone, labelSelector: {matchLabels: {app: %3$s}}}
            """
                .formatted(namespace, name, app)));
  }

  @Test
  void podsOfOneTemplateShareParsedFields() {
    PodInfo first = parser.summary(pod("ns", "a", "web"));
    PodInfo second = parser.summary(pod("ns", "b", "web"));
    assertThat(second.requests()).isSameAs(first.requests());
    assertThat(second.labels()).isSameAs(first.labels());
    assertThat(second.affinity()).isSameAs(first.affinity());
  }

  @Test
  void equalAffinitySelectsTheNamespaceOfEachPod() {
    parser.waiting(pod("one", "a", "web"));
    Pod other = pod("two", "a", "web");
    assertThat(parser.waiting(other)).isEqualTo(PodInfo.of(other));
  }

  @Test
  void largeValuesAreNotKept() {
    Pod large = pod("ns", "a", "x".repeat(10_000));
    assertThat(parser.summary(large).affinity()).isNotSameAs(parser.summary(large).affinity());
  }
}
