package io.binnacle.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.batch.v1.JobStatus;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The status of a Job with two pods while it waits to replace one of them.
class JobBackoffStatusTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource JOBS = Job.TYPE.resource();

  @ParameterizedTest
  @CsvSource({"1.35, false, 0, 1", "1.35, true, 2, 0", "1.36, true, 1, 1"})
  void dependsOnTheVersion(
      String version, boolean isOtherReady, int active, int failed, @TempDir Path directory)
      throws Exception {
    try (TestCluster cluster =
        TestCluster.start(directory, KubernetesRelease.of(version).defaults(), "job-controller")) {
      cluster.create(
          JOBS,
          """
              metadata: {name: work}
              spec:
                parallelism: 2
                template: {spec: {restartPolicy: Never, containers: [{name: main, image: none}]}}
              """);
      List<String> pods = cluster.list(PODS).stream().map(pod -> Pod.of(pod).name()).toList();
      if (isOtherReady) {
        cluster.runPod(pods.getLast());
      }

      // The backoff starts at this time, so it cannot end before the clock is advanced.
      String failure =
          "status: {phase: Failed, conditions: [{type: Ready, status: 'False', lastTransitionTime: '%s'}]}"
              .formatted(cluster.now().plus(Duration.ofMinutes(10)));
      cluster.patch(PODS, pods.getFirst(), "status", failure);
      assertThat(status(cluster))
          .extracting(JobStatus::active, JobStatus::failed)
          .containsExactly(active, failed);

      cluster.advance(Duration.ofMinutes(11));
      assertThat(status(cluster))
          .extracting(JobStatus::active, JobStatus::failed)
          .containsExactly(2, 1);
    }
  }

  private static JobStatus status(TestCluster cluster) {
    return Job.of(cluster.get(JOBS, "work")).status();
  }
}
