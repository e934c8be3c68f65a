package io.binnacle.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.FakeApi;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobReconciliationTest {
  private static final String PODS = "/api/v1/namespaces/default/pods/";

  private static Pod pod(int index, String phase) {
    return Pod.of(
        TestCluster.parse(
            """
        metadata:
          namespace: default
          name: work-%1$d
          uid: uid-%1$d
          annotations: {batch.kubernetes.io/job-completion-index: "%1$d"}
          finalizers: [batch.kubernetes.io/job-tracking]
        status: {phase: %2$s}
        """
                .formatted(index, phase)));
  }

  @Test
  void stopsTrackingThePodsOfASuccessfulJobEvenIfItsStatusCannotBeWritten() {
    Job job =
        Job.of(
            TestCluster.parse(
                """
            metadata: {namespace: default, name: work}
            spec:
              completionMode: Indexed
              completions: 2
              successPolicy: {rules: [{succeededIndexes: "0"}]}
            """));
    List<Pod> pods = List.of(pod(0, "Succeeded"), pod(1, "Running"));
    FakeApi api = new FakeApi();
    JobReconciliation reconciliation =
        new JobReconciliation(
            job,
            pods,
            Backoff.NONE,
            new TypedClient(api.client()),
            KubernetesRelease.DEFAULT.defaults(),
            Instant.EPOCH);

    assertThatThrownBy(() -> reconciliation.run(_ -> {})).isInstanceOf(ApiFailure.class);

    assertThat(api.requests()).startsWith("PATCH " + PODS + "work-1", "DELETE " + PODS + "work-1");
  }
}
