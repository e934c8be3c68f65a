package io.binnacle.examples.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fabric8.kubeapitest.junit.EnableKubeAPIServer;
import io.fabric8.kubeapitest.junit.KubeConfig;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

// Only Binnacle has this flag. Without it, no controllers run, as with kube-apiserver.
@EnableKubeAPIServer(apiServerFlags = "--controllers=garbage-collector-controller")
class OwnershipTest {
  @KubeConfig static String kubeconfig;

  @AutoClose
  private final KubernetesClient client =
      new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig)).build();

  @Test
  void deletingTheOwnerDeletesItsDependent() {
    ConfigMap owner = client.resource(configMap("owner")).create();
    ConfigMap dependent = configMap("dependent");
    dependent.addOwnerReference(owner);
    client.resource(dependent).create();

    client.resource(owner).delete();

    assertNull(client.resource(dependent).waitUntilCondition(Objects::isNull, 1, TimeUnit.MINUTES));
  }

  @Test
  void rejectsAnOwnerReferenceWithoutAUid() {
    ConfigMap orphan =
        configMap("orphan")
            .edit()
            .editMetadata()
            .addNewOwnerReference()
            .withApiVersion("v1")
            .withKind("ConfigMap")
            .withName("owner")
            .endOwnerReference()
            .endMetadata()
            .build();

    KubernetesClientException rejected =
        assertThrows(KubernetesClientException.class, () -> client.resource(orphan).create());

    assertEquals(422, rejected.getCode());
  }

  private static ConfigMap configMap(String name) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace("default")
        .endMetadata()
        .build();
  }
}
