package io.binnacle.controllers.scheduler.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.core.v1.Pod;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodRequestsTest {
  private static final String ONE = "{name: a, resources: {requests: {cpu: 1}}}";

  /// Expects the requested CPU in thousandths, with the amount that counts for scores.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sum of containers     | spec: {containers: [ONE, ONE]} | 2000 | 2000
          no requests           | spec: {containers: [{name: a}, {name: b}]} | 0 | 200
          large init container  | spec: {initContainers: [{name: i, resources: {requests: {cpu: 3}}}], containers: [ONE]} | 3000 | 3000
          small init container  | spec: {initContainers: [{name: i, resources: {requests: {cpu: 1m}}}], containers: [ONE]} | 1000 | 1000
          sidecar               | spec: {initContainers: [{name: i, restartPolicy: Always, resources: {requests: {cpu: 2}}}], containers: [ONE]} | 3000 | 3000
          init beside a sidecar | spec: {initContainers: [{name: i, restartPolicy: Always, resources: {requests: {cpu: 2}}}, {name: j, resources: {requests: {cpu: 3}}}], containers: [ONE]} | 5000 | 5000
          more than there is    | spec: {containers: [{name: a, resources: {requests: {cpu: "18446744073709551616"}}}]} | 36028797018963968 | 36028797018963968
          overhead              | spec: {overhead: {cpu: 250m}, containers: [ONE]} | 1250 | 1250
          for the whole pod     | spec: {resources: {requests: {cpu: 4}}, containers: [ONE, {name: b}]} | 4000 | 4000
          pod being made smaller | {spec: {resources: {requests: {cpu: 1}}, containers: [ONE]}, status: {resources: {requests: {cpu: 2}}}} | 2000 | 2000
          being made smaller    | {spec: {containers: [ONE]}, status: {containerStatuses: [{name: a, allocatedResources: {cpu: 2}, resources: {requests: {cpu: 2}}}]}} | 2000 | 2000
          impossible resize     | {spec: {containers: [ONE]}, status: {conditions: [{type: PodResizePending, reason: Infeasible}], containerStatuses: [{name: a, allocatedResources: {cpu: 500m}, resources: {requests: {cpu: 500m}}}]}} | 500 | 500
          """)
  void addsUpWhatAPodNeeds(String story, String pod, long cpu, long nonZeroCpu) {
    PodInfo info =
        new PodParser(new KubernetesVersion(1, 36, 0))
            .waiting(Pod.of(TestCluster.parse(pod.replace("ONE", ONE))));
    assertThat(info.requests().milliCpu()).as(story).isEqualTo(cpu);
    assertThat(info.nonZeroRequests().milliCpu()).as(story).isEqualTo(nonZeroCpu);
  }

  /// Expects the requested CPU in thousandths on 1.36 and on 1.37.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          moved between containers | {spec: {containers: [ONE, {name: b, resources: {requests: {cpu: 2}}}]}, status: {containerStatuses: [{name: a, resources: {requests: {cpu: 2}}}, {name: b, resources: {requests: {cpu: 1}}}]}} | 4000 | 3000
          allocated, not applied   | {spec: {containers: [ONE]}, status: {containerStatuses: [{name: a, allocatedResources: {cpu: 2}}]}} | 1000 | 2000
          smaller init container   | {spec: {initContainers: [ONE]}, status: {initContainerStatuses: [{name: a, resources: {requests: {cpu: 2}}}]}} | 1000 | 2000
          totals in the status     | {spec: {containers: [ONE]}, status: {allocatedResources: {cpu: 3}, resources: {requests: {cpu: 2}}}} | 1000 | 3000
          smaller pod              | {spec: {resources: {requests: {cpu: 1}}, containers: [ONE]}, status: {resources: {requests: {cpu: 2}}}} | 2000 | 2000
          impossible resize        | {spec: {containers: [ONE]}, status: {conditions: [{type: PodResizePending, reason: Infeasible}], containerStatuses: [{name: a, resources: {requests: {cpu: 500m}}}]}} | 500 | 500
          """)
  void countsAResizeAsTheVersionDoes(String story, String yaml, long on136, long on137) {
    Pod pod = Pod.of(TestCluster.parse(yaml.replace("ONE", ONE)));
    assertThat(new PodParser(new KubernetesVersion(1, 36, 0)).assigned(pod).requests().milliCpu())
        .as(story)
        .isEqualTo(on136);
    assertThat(new PodParser(new KubernetesVersion(1, 37, 0)).assigned(pod).requests().milliCpu())
        .as(story)
        .isEqualTo(on137);
  }
}
