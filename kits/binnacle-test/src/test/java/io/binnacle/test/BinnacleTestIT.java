package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Tier;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests as users write them.
@Tag(Tier.FULL)
@BinnacleTest
@Manifests("manifests")
class BinnacleTestIT {
  private final ControlPlane controlPlane;

  BinnacleTestIT(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @BeforeEach
  void create(KubernetesClient client) {
    client.resource(configMap("of-each-test")).create();
  }

  private static ConfigMap configMap(String name) {
    return new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build();
  }

  @RepeatedTest(2)
  void nothingOfAnotherTestIsThere(KubernetesClient client) {
    assertThat(client.configMaps().inNamespace("default").list().getItems()).hasSize(1);
    assertThat(client.genericKubernetesResources("example.com/v1", "Widget").list().getItems())
        .hasSize(1);
  }

  @Test
  void everyParameterIsOfTheSameControlPlane(
      ControlPlane again, ApiClient official, @Kubeconfig String text, @Kubeconfig Path file)
      throws Exception {
    assertThat(again).isSameAs(controlPlane);
    assertThat(new CoreV1Api(official).readNamespacedConfigMap("of-each-test", "default").execute())
        .isNotNull();
    assertThat(text).contains(controlPlane.url().toString()).isEqualTo(Files.readString(file));
  }

  @Test
  @Manifests("manifests/settings.json")
  @BinnacleTest(controllers = "garbage-collector-controller")
  void aControllerRunsWhereItIsEnabled(KubernetesClient client) {
    ConfigMap owner = client.resource(configMap("owner")).create();
    ConfigMap dependent = configMap("dependent");
    dependent
        .getMetadata()
        .getOwnerReferences()
        .add(
            new OwnerReferenceBuilder()
                .withApiVersion("v1")
                .withKind("ConfigMap")
                .withName("owner")
                .withUid(owner.getMetadata().getUid())
                .build());
    client.resource(dependent).create();
    client.resource(owner).delete();
    client.resource(dependent).waitUntilCondition(now -> now == null, 1, TimeUnit.MINUTES);
  }

  @Nested
  class Within {
    @Test
    void theAnnotationsOfTheClassAroundAreInForce(ControlPlane own, KubernetesClient client) {
      assertThat(own).isSameAs(controlPlane);
      assertThat(client.namespaces().withName("team").get()).isNotNull();
    }
  }
}
