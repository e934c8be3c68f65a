package io.binnacle.controllers.cronjob;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.Job;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobHistoryTest {
  private static Job job(String name, int start, String metadata) {
    return Job.of(
        TestCluster.parse(
            """
        metadata: {name: %s%s}
        status:
          startTime: "2030-01-01T00:00:0%dZ"
          conditions: [{type: Complete, status: "True"}]
        """
                .formatted(name, metadata, start)));
  }

  @Test
  void aJobThatIsBeingDeletedCountsTowardTheLimit() {
    List<Job> jobs =
        List.of(
            job("new", 3, ""),
            job("old", 2, ""),
            job("deleted", 4, ", deletionTimestamp: \"2030-01-01T00:01:00Z\""));
    assertThat(
            JobHistory.surplus(
                CronJob.of(TestCluster.parse("spec: {successfulJobsHistoryLimit: 1}")), jobs))
        .extracting(Job::name)
        .containsExactly("old", "new");
  }
}
