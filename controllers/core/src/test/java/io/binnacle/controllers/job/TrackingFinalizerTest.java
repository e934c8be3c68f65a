package io.binnacle.controllers.job;

import static io.binnacle.controllers.job.TrackingFinalizer.jobsAffectedBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Pod;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrackingFinalizerTest {
  private static final Optional<Pod> OWNED =
      pod("{apiVersion: batch/v1, kind: Job, name: backup, uid: a, controller: true}");
  private static final Optional<Pod> ORPHAN = pod("");

  private static Optional<Pod> pod(String owner) {
    return Optional.of(
        Pod.of(
            TestCluster.parse(
                "metadata: {namespace: ns, name: p, finalizers: [%s], ownerReferences: [%s]}"
                    .formatted(TrackingFinalizer.NAME, owner))));
  }

  @Test
  void leavesAJobThatAlreadyTracksThePodToTheTriggerForOwnedPods() {
    assertThat(jobsAffectedBy(Optional.empty(), OWNED))
        .containsExactly(new ObjectKey("ns", "backup"));
    assertThat(jobsAffectedBy(OWNED, OWNED)).isEmpty();
    assertThat(jobsAffectedBy(OWNED, Optional.empty())).isEmpty();
  }

  @Test
  void reportsEachChangeOfAnOrphan() {
    assertThat(jobsAffectedBy(OWNED, ORPHAN)).containsExactly(new ObjectKey("ns", ""));
    assertThat(jobsAffectedBy(ORPHAN, ORPHAN)).containsExactly(new ObjectKey("ns", ""));
  }
}
