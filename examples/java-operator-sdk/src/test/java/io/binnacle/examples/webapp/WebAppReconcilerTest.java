package io.binnacle.examples.webapp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.binnacle.test.BinnacleTest;
import io.binnacle.test.ControlPlane;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.junit.LocallyRunOperatorExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@BinnacleTest(controllers = "*")
class WebAppReconcilerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @RegisterExtension final LocallyRunOperatorExtension operator;

  WebAppReconcilerTest(KubernetesClient client) {
    operator =
        LocallyRunOperatorExtension.builder()
            .withKubernetesClient(client)
            .withAdditionalCRD("src/main/kubernetes/webapps.yaml")
            .withReconciler(new WebAppReconciler())
            .build();
  }

  @Test
  void reportsReadyReplicas() {
    operator.serverSideApply(shop(2));
    awaitReadyReplicas(2);

    operator.serverSideApply(shop(3));
    awaitReadyReplicas(3);
  }

  @Test
  void deletingTheAppDeletesItsPods() {
    WebApp app = operator.create(shop(2));
    awaitReadyReplicas(2);

    operator.delete(app);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(operator.resources(Pod.class).list().getItems()).isEmpty());
  }

  @Test
  void retriesAfterAConflict(ControlPlane controlPlane) {
    // Server-side apply is a patch, even if it creates the object.
    controlPlane.when("patch", "deployments.apps").times(1).refuse(409);

    operator.create(shop(1));
    awaitReadyReplicas(1);
  }

  private static WebApp shop(int replicas) {
    WebApp app = new WebApp();
    app.setMetadata(new ObjectMetaBuilder().withName("shop").build());
    app.setSpec(new WebApp.Spec("nginx", replicas));
    return app;
  }

  private void awaitReadyReplicas(int replicas) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(operator.get(WebApp.class, "shop").getStatus())
                    .isEqualTo(new WebApp.Status(replicas)));
  }
}
