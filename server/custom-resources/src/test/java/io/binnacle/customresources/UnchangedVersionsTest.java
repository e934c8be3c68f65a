package io.binnacle.customresources;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.engine.EngineClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Writes that change nothing in a version with a default that stored objects lack: each would have
/// an operator reconcile again, if something were stored.
class UnchangedVersionsTest {
  private static final String GADGETS = "/apis/example.com/v2/namespaces/default/gadgets";

  private static final String DEFINITION =
      """
      {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
       "metadata":{"name":"gadgets.example.com"},
       "spec":{"group":"example.com","scope":"Namespaced",
        "names":{"plural":"gadgets","kind":"Gadget"},
        "versions":[
         {"name":"v1","served":true,"storage":true,"subresources":{"status":{}},
          "schema":{"openAPIV3Schema":{"type":"object","properties":{
           "status":{"type":"object","properties":{"size":{"type":"integer"}}},
           "spec":{"type":"object","properties":{"size":{"type":"integer"}}}}}}},
         {"name":"v2","served":true,"storage":false,"subresources":{"status":{}},
          "schema":{"openAPIV3Schema":{"type":"object","properties":{
           "status":{"type":"object","properties":{"size":{"type":"integer"}}},
           "spec":{"type":"object","properties":{"size":{"type":"integer"},
            "color":{"type":"string","default":"red"}}}}}}}]}}
      """;

  private CrdFixture definitions;

  @BeforeEach
  void define() throws Exception {
    definitions = new CrdFixture().start();
    definitions.create(
        "/api/v1/namespaces",
        "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"default\"}}");
    definitions.create(CrdFixture.DEFINITIONS, DEFINITION);
    definitions.awaitCondition("gadgets.example.com", "Established=True");
    definitions.create(GADGETS, gadget("\"spec\":{\"size\":1}"));
  }

  @AfterEach
  void close() {
    definitions.close();
  }

  private static String gadget(String content) {
    return "{\"apiVersion\":\"example.com/v2\",\"kind\":\"Gadget\",\"metadata\":{\"name\":\"a\"},%s}"
        .formatted(content);
  }

  private Answer apply(String path, String content) {
    return definitions.engine.send(
        "PATCH " + GADGETS + path + "?fieldManager=me&force=true",
        gadget(content),
        "application/apply-patch+yaml");
  }

  private static void assertSame(Answer before, Answer after) {
    assertThat(after.code()).as("%s", after.body()).isEqualTo(200);
    assertThat(after.body()).isEqualTo(before.body());
  }

  @Test
  void anApplyOfTheSameStoresNothing() {
    Answer first = apply("/a", "\"spec\":{\"size\":1}");
    assertThat(first.body().integer("metadata", "generation")).hasValue(1L);
    assertSame(first, apply("/a", "\"spec\":{\"size\":1}"));
    Answer changed = apply("/a", "\"spec\":{\"size\":2}");
    assertThat(changed.body().integer("metadata", "generation")).hasValue(2L);
    assertSame(changed, apply("/a", "\"spec\":{\"size\":2}"));
  }

  @Test
  void theSameStatusStoresNothing() {
    Answer applied = apply("/a/status", "\"status\":{\"size\":1}");
    assertSame(applied, apply("/a/status", "\"status\":{\"size\":1}"));
    assertSame(
        applied, definitions.engine.patch(GADGETS + "/a/status", "{\"status\":{\"size\":1}}"));
    assertSame(
        applied,
        definitions.engine.send("PUT " + GADGETS + "/a/status", JsonWriter.text(applied.body())));
  }
}
