package io.binnacle.controllers.common.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateComparisonTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec: {containers: [{resources: {limits: {memory: %s}}}]} | 1Gi | "1073741824" | true
          spec: {containers: [{resources: {limits: {memory: %s}}}]} | 1Gi | 1G | false
          spec: {resources: {requests: {cpu: %s}}} | 1k | "1e3" | true
          spec: {overhead: {memory: %s}} | 1Ki | "1024" | true
          spec: {volumes: [{emptyDir: {sizeLimit: %s}}]} | 1Ki | "1024" | true
          spec: {containers: [{env: [{valueFrom: {resourceFieldRef: {divisor: %s}}}]}]} | 1k | "1e3" | true
          spec: {containers: [{env: [{value: %s}]}]} | 1Ki | "1024" | false
          metadata: {labels: {sizeLimit: %s}} | 1Ki | "1024" | false
          metadata: %s | {labels: {}, creationTimestamp: null} | {} | true
          metadata: %s | {labels: {a: ""}} | {} | false
          spec: %s | {tolerations: []} | {} | true
          spec: {volumes: [%s]} | {emptyDir: {}} | {} | false
          spec: {containers: [{args: %s}]} | [a] | [a, b] | false
          spec: %s | {workloadRef: {name: a}} | {} | true
          spec: {containers: [%s]} | {name: a, removedField: 1} | {name: a} | true
          """)
  void comparesByMeaning(String template, String one, String other, boolean isSame) {
    ObjectValue first = TestCluster.parse(template.formatted(one));
    ObjectValue second = TestCluster.parse(template.formatted(other));

    assertThat(
            TemplateComparison.SEMANTIC.isSame(KubernetesRelease.DEFAULT.version(), first, second))
        .isEqualTo(isSame);
    assertThat(
            TemplateComparison.SEMANTIC.isSame(KubernetesRelease.DEFAULT.version(), second, first))
        .isEqualTo(isSame);
  }
}
