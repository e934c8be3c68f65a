package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apis.Kinds;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// DRA's opaque `parameters` are compared byte by byte. `RecordedSequencesIT` has more cases.
class OpaqueParametersTest {
  private static final String CLASSES = "/apis/resource.k8s.io/v1/deviceclasses";
  private static final String CLAIMS = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims";
  private static final String SPACED = "{\"b\": 1.0, \"a\": 2}";
  private static final String COMPACT = "{\"b\":1.0,\"a\":2}";
  private static final String SORTED = "{\"a\":2,\"b\":1.0}";

  /// The last version with `v1beta1`.
  private final EngineFixture engine =
      new EngineFixture(OptionalApis.allOf(KubernetesRelease.of("1.37")));

  private final RemoteClient client = new RemoteClient(engine);

  OpaqueParametersTest() throws Exception {}

  @AfterEach
  void close() {
    engine.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {COMPACT, SORTED})
  void anotherTextChangesADeviceClassOnce(String text) {
    Answer created = client.send("POST " + CLASSES + "?fieldManager=one", object(config(SPACED)));
    String put = "PUT " + CLASSES + "/a?fieldManager=two";
    assertThat(client.send(put, object(config(SPACED))).body()).isEqualTo(created.body());

    ObjectValue changed = client.send(put, object(config(text))).body();

    assertThat(changed.integer("metadata", "generation")).contains(2L);
    assertThat(changed.objects("metadata", "managedFields"))
        .filteredOn(entry -> entry.at("fieldsV1", "f:spec", "f:config").isPresent())
        .map(entry -> entry.text("manager").orElseThrow())
        .containsExactly("two");
    assertThat(changed.toJson()).contains(text).doesNotContain("rawJson");
    assertThat(client.send(put, object(config(text))).body()).isEqualTo(changed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v1", "v1beta1", "v1beta2"})
  void theTextSurvivesAStatusUpdateAndADeletion(String version) {
    String claims = CLAIMS.replace("v1", version);
    assertThat(client.send("POST " + claims, claim(SPACED)).body().names())
        .contains("spec")
        .doesNotContain("rawJson");
    assertThat(client.send("PUT " + claims + "/a/status", claim(SORTED)).code()).isEqualTo(200);
    assertThat(client.send("DELETE " + claims + "/a").code()).isEqualTo(200);

    assertOnlyTheSpacedTextIsAccepted(claims);
  }

  @Test
  void aBuiltInControllerKeepsTheText() throws Exception {
    ObjectValue claim = client.send("POST " + CLAIMS, claim(SPACED)).body();

    engine
        .client()
        .update(
            new GroupVersionResource("resource.k8s.io", "v1", "resourceclaims"),
            "",
            claim.withAt(Value.of("b"), "metadata", "labels", "a"));

    assertOnlyTheSpacedTextIsAccepted(CLAIMS);
  }

  @Test
  void aStoredTextIsRead() {
    // A sample of the stored format, which must never change.
    String json =
        """
        {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1",
         "metadata":{"name":"a","namespace":"default","uid":"1"},
         "spec":{"devices":{"requests":null,
           "config":[{"opaque":{"driver":"a.io","parameters":{"b":1.0,"a":2}}}]}},
         "status":{},
         "rawJson":{"spec.devices.config.opaque.parameters":["{\\"b\\": 1.0, \\"a\\": 2}"]}}
        """;
    engine.store.create(
        Kinds.of("resourceclaims.resource.k8s.io").resource(),
        new ObjectKey("default", "a"),
        JsonReader.readStored(json.getBytes(StandardCharsets.UTF_8)),
        Deadline.usual());

    assertOnlyTheSpacedTextIsAccepted(CLAIMS);
  }

  @ParameterizedTest
  @CsvSource({"1.37, metadata, 422", "1.38, metadata, 200", "1.38, spec, 422"})
  void aStrategicPatchKeepsTheTextsOfOtherFieldsSince138(String version, String field, int code)
      throws Exception {
    try (EngineFixture server = new EngineFixture(KubernetesRelease.of(version).defaults())) {
      RemoteClient remote = new RemoteClient(server);
      remote.send("POST " + CLAIMS, claim(SPACED));
      String patch = "{\"" + field + "\":{}}";
      assertThat(
              remote
                  .send("PATCH " + CLAIMS + "/a", patch, "application/strategic-merge-patch+json")
                  .code())
          .isEqualTo(code);
    }
  }

  private void assertOnlyTheSpacedTextIsAccepted(String claims) {
    assertThat(client.send("PUT " + claims + "/a", claim(COMPACT)).text("message"))
        .contains("field is immutable");
    assertThat(client.patch(claims + "/a", "{}").text("message")).contains("field is immutable");
    assertThat(client.send("PUT " + claims + "/a", claim(SPACED)).code()).isEqualTo(200);
  }

  private static String claim(String parameters) {
    return object("{\"devices\":" + config(parameters) + "}");
  }

  private static String config(String parameters) {
    return "{\"config\":[{\"opaque\":{\"driver\":\"a.io\",\"parameters\":" + parameters + "}}]}";
  }

  private static String object(String spec) {
    return "{\"metadata\":{\"name\":\"a\",\"finalizers\":[\"a.io/a\"]},\"spec\":" + spec + "}";
  }
}
