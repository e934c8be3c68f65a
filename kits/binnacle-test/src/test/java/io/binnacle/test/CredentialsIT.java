package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Which credentials outlast an advance of the clock.
@BinnacleTest
class CredentialsIT {
  @Test
  void theKubeconfigOutlivesItsCertificateAndItsCa(ControlPlane plane, KubernetesClient client) {
    for (int days : new int[] {400, 20 * 365}) {
      plane.advance(Duration.ofDays(days));
      assertThat(client.namespaces().withName("default").get()).isNotNull();
      try (ControlPlane fork = plane.fork();
          KubernetesClient forked = (KubernetesClient) ClientLibrary.FABRIC8.connect(fork)) {
        assertThat(forked.namespaces().withName("default").get()).isNotNull();
      }
    }
  }
}
