package io.binnacle.controllers.ttlafterfinished;

import static io.binnacle.controllers.cluster.TestCluster.eventually;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.AnyObject;
import io.binnacle.views.batch.v1.Job;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TtlAfterFinishedControllerTest {
  private static final GroupVersionResource JOBS = Job.TYPE.resource();

  @Test
  void deletesEndedJobsAfterTheirTime(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "ttl-after-finished-controller")) {
      create(cluster, "none", "backoffLimit: 6");
      create(cluster, "long", "ttlSecondsAfterFinished: 3600");
      create(cluster, "short", "ttlSecondsAfterFinished: 1");
      eventually("the time of one is over", () -> isDeleted(cluster, "short"));
      cluster.remains(
          "others stay", () -> !isDeleted(cluster, "none") && !isDeleted(cluster, "long"));
      cluster.patch(JOBS, "long", "", "spec: {ttlSecondsAfterFinished: 0}");
      eventually("the time is shorter now", () -> isDeleted(cluster, "long"));
    }
  }

  /// Without a garbage collector, a deletion in the foreground does not end.
  private static boolean isDeleted(TestCluster cluster, String name) {
    return cluster.find(JOBS, name).filter(job -> !AnyObject.of(job).isBeingDeleted()).isEmpty();
  }

  private static void create(TestCluster cluster, String name, String spec) {
    cluster.create(
        JOBS,
        """
            metadata: {name: %s}
            spec:
              %s
              template: {spec: {restartPolicy: Never, containers: [{name: main, image: none}]}}
            """
            .formatted(name, spec));
    String now = cluster.now().truncatedTo(ChronoUnit.SECONDS).toString();
    cluster.patch(
        JOBS,
        name,
        "status",
        """
            status:
              startTime: "%s"
              completionTime: "%s"
              conditions:
              - {type: SuccessCriteriaMet, status: "True", lastTransitionTime: "%s"}
              - {type: Complete, status: "True", lastTransitionTime: "%s"}
            """
            .formatted(now, now, now, now));
  }
}
