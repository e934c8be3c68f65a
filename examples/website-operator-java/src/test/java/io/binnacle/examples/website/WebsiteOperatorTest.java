package io.binnacle.examples.website;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.binnacle.test.BinnacleTest;
import io.binnacle.test.ControlPlane;
import io.binnacle.test.Manifests;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@BinnacleTest
@Manifests("src/main/kubernetes")
class WebsiteOperatorTest {
  private static Website website(String html) {
    ObjectMeta metadata = new ObjectMetaBuilder().withName("home").withNamespace("default").build();
    Website website = new Website();
    website.setMetadata(metadata);
    website.setSpec(new Website.Spec());
    website.getSpec().html = html;
    return website;
  }

  private static void awaitPage(KubernetesClient client, String html) {
    client
        .configMaps()
        .inNamespace("default")
        .withName("home-page")
        .waitUntilCondition(
            page -> page != null && html.equals(page.getData().get("index.html")),
            60,
            TimeUnit.SECONDS);
  }

  @Test
  void aWebsiteGetsItsPage(KubernetesClient client) {
    try (WebsiteOperator operator = new WebsiteOperator(client)) {
      client.resource(website("<h1>Hello</h1>")).create();
      awaitPage(client, "<h1>Hello</h1>");
      // The operator writes to the same object, so an update could meet a conflict.
      client.resource(website("<h1>Bye</h1>")).forceConflicts().serverSideApply();
      awaitPage(client, "<h1>Bye</h1>");
    }
  }

  @Test
  void aRefusedRequestIsTriedAgain(ControlPlane controlPlane, KubernetesClient client) {
    // After a 500 the client itself would try again.
    controlPlane.when("patch", "configmaps").times(2).refuse(409);
    try (WebsiteOperator operator = new WebsiteOperator(client)) {
      client.resource(website("<h1>Hello</h1>")).create();
      awaitPage(client, "<h1>Hello</h1>");
    }
  }

  @Test
  void theDefinitionRefusesAnEmptyPage(KubernetesClient client) {
    KubernetesClientException refused =
        assertThrows(KubernetesClientException.class, () -> client.resource(website("")).create());
    assertEquals(422, refused.getCode());
  }
}
