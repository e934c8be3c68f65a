package io.binnacle.controllers.cronjob;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.Job;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The history limits of a CronJob, and the Jobs of an earlier CronJob with its name.
class EarlierJobsTest {

  @ParameterizedTest
  @CsvSource({"1.36, 0", "1.37, 1"})
  void theyCountUnlessTheVersionComparesUids(String version, int remaining, @TempDir Path directory)
      throws Exception {
    String template = "template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}";
    try (TestCluster cluster =
        TestCluster.start(
            directory, KubernetesRelease.of(version).defaults(), "cronjob-controller")) {
      cluster.create(
          Job.TYPE.resource(),
          """
              metadata:
                name: earlier
                ownerReferences:
                - {apiVersion: batch/v1, kind: CronJob, name: report, uid: earlier, controller: true}
              spec: {%s}
              """
              .formatted(template));
      cluster.patch(
          Job.TYPE.resource(),
          "earlier",
          "status",
          """
              status:
                startTime: "2024-01-01T00:00:00Z"
                conditions: [{type: FailureTarget, status: "True"}, {type: Failed, status: "True"}]
              """);

      cluster.create(
          CronJob.TYPE.resource(),
          """
              metadata: {name: report}
              spec: {schedule: '@daily', suspend: true, failedJobsHistoryLimit: 0, jobTemplate: {spec: {%s}}}
              """
              .formatted(template));

      assertThat(cluster.list(Job.TYPE.resource())).hasSize(remaining);
    }
  }
}
