package io.binnacle.examples.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.binnacle.test.BinnacleTest;
import io.binnacle.test.ControlPlane;
import io.binnacle.test.Manifests;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@BinnacleTest(controllers = "*")
@Manifests("src/main/kubernetes")
class BackupTest {
  // Set before each test, to a client of that test's control plane.
  private KubernetesClient client;

  @ParameterizedTest
  @ValueSource(ints = {10, 30})
  void keepsAWeekOfJobs(int days, ControlPlane controlPlane) {
    controlPlane.advance(Duration.ofDays(days));
    controlPlane.awaitQuiescence();

    assertEquals(7, completedJobs());
  }

  @Test
  void rejectsAnInvalidSchedule() {
    KubernetesClientException rejected =
        assertThrows(
            KubernetesClientException.class,
            () -> patchCronJob("{\"spec\": {\"schedule\": \"nightly\"}}"));

    assertEquals(422, rejected.getCode());
  }

  @Nested
  class WhenSuspended {
    @BeforeEach
    void suspend() {
      patchCronJob("{\"spec\": {\"suspend\": true}}");
    }

    @Test
    void runsNoMoreJobs(ControlPlane controlPlane) {
      // The clock starts at the current time, so a Job may have started before the patch.
      controlPlane.advance(Duration.ofHours(1));
      controlPlane.awaitQuiescence();
      long before = completedJobs();

      controlPlane.advance(Duration.ofDays(3));
      controlPlane.awaitQuiescence();

      assertEquals(before, completedJobs());
    }
  }

  private void patchCronJob(String patch) {
    client
        .batch()
        .v1()
        .cronjobs()
        .withName("backup")
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }

  private long completedJobs() {
    return client.batch().v1().jobs().list().getItems().stream()
        .filter(job -> job.getStatus().getCompletionTime() != null)
        .count();
  }
}
