package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.testing.Tier;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

@Tag(Tier.FULL)
class KubernetesVersionIT {
  @Test
  @BinnacleTest(kubernetesVersion = "1.37", featureGates = "StorageVersionMigrator=false")
  void theVersionAndTheGatesSelectTheApi(KubernetesClient client) {
    assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("37");
    assertThat(client.getApiResources("storage.k8s.io/v1").getResources())
        .extracting(APIResource::getName)
        .contains("csinodes/status");
    assertThat(client.getApiGroup("storagemigration.k8s.io")).isNull();
  }

  static class InAMatrix {
    @Test
    @BinnacleTest
    void followsTheParameter(KubernetesClient client) {
      assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("38");
    }

    @Test
    @BinnacleTest(flags = "--emulated-version=1.36")
    void keepsItsOwnVersion(KubernetesClient client) {
      assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("36");
    }
  }

  @Test
  void aParameterSelectsTheVersionOfTestsThatSpecifyNone() {
    TestExecutionSummary summary =
        JUnitRun.of(Map.of("binnacle.test.kubernetesVersion", "1.38"), InAMatrix.class);

    assertThat(summary.getFailures()).extracting(each -> each.getException()).isEmpty();
    assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
  }

  @Test
  void aGateThatCannotBeHonoredFailsStartup() {
    assertThatThrownBy(() -> ControlPlane.start("--feature-gates=CBORServingAndStorage=true"))
        .isInstanceOf(ControlPlaneException.class)
        .hasMessageContaining("cannot set feature gate CBORServingAndStorage");
  }
}
