package io.binnacle.customresources;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// Requests for custom resources whose versions a webhook converts.
class WebhookConversionTest {
  private static final ObjectValue DEFINITION =
      JsonReader.readStored(
          """
          {"metadata": {"name": "ships.example.com"},
           "spec": {
             "group": "example.com", "scope": "Namespaced",
             "names": {"plural": "ships", "kind": "Ship"},
             "conversion": {"strategy": "Webhook"},
             "versions": [
               {"name": "v1", "served": true, "storage": true,
                "schema": {"openAPIV3Schema": {"type": "object"}}},
               {"name": "v1beta1", "served": true, "storage": false,
                "schema": {"openAPIV3Schema": {"type": "object"}}}]},
           "status": {"acceptedNames": {"plural": "ships", "kind": "Ship"}}}
          """
              .getBytes(StandardCharsets.UTF_8));

  @Test
  void aDryRunFailsWhenTheWebhookDoes() throws Exception {
    CrdVersions versions =
        new CrdVersions(
            KubernetesRelease.DEFAULT.version(),
            CachedCrd.of(DEFINITION),
            (objects, apiVersion, _) -> {
              if (objects.getFirst().text("apiVersion").orElseThrow().equals(apiVersion)) {
                return objects;
              }
              throw new ApiException(Status.failure(500, "", "no webhook"));
            });
    try (EngineFixture engine = new EngineFixture()) {
      engine.serve(
          versions.served().stream().map(served -> new CustomResource(versions, served)).toList());
      assertThat(create(engine, "v1").code()).isEqualTo(201);
      assertThat(create(engine, "v1beta1").text("message")).isEqualTo("no webhook");
    }
  }

  private static EngineClient.Answer create(EngineFixture engine, String version) {
    return engine.send(
        "POST /apis/example.com/" + version + "/namespaces/default/ships?dryRun=All",
        "{\"apiVersion\":\"example.com/%s\",\"kind\":\"Ship\",\"metadata\":{\"name\":\"argo\"}}"
            .formatted(version));
  }
}
