package io.binnacle.customresources;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Values that change on their way through the store differ from the stored ones in every write, so
/// an operator that sends them loops on kube-apiserver.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RepeatedWritesTest {
  private static final String GADGETS = "/apis/example.com/v1/namespaces/default/gadgets";

  private static final String DEFINITION =
      """
      {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
       "metadata":{"name":"gadgets.example.com"},
       "spec":{"group":"example.com","scope":"Namespaced",
        "names":{"plural":"gadgets","kind":"Gadget"},
        "versions":[{"name":"v1","served":true,"storage":true,
         "schema":{"openAPIV3Schema":{"type":"object","properties":{
          "spec":{"type":"object","properties":{
           "ratio":{"type":"number"},
           "size":{"type":"integer"},
           "count":{"type":"integer","x-kubernetes-validations":[{"rule":"self > 0"}]},
           "free":{"type":"object","x-kubernetes-preserve-unknown-fields":true,
            "x-kubernetes-validations":[{"rule":"self == oldSelf"}]},
           "template":{"type":"object","x-kubernetes-embedded-resource":true,
            "x-kubernetes-preserve-unknown-fields":true}}}}}}}]}}
      """;

  private final CrdFixture definitions = new CrdFixture();

  RepeatedWritesTest() throws Exception {}

  @BeforeAll
  void define() throws Exception {
    definitions.start().create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"default\"}}");
    definitions.create(CrdFixture.DEFINITIONS, DEFINITION);
    definitions.awaitCondition("gadgets.example.com", "Established=True");
  }

  @AfterAll
  void close() {
    definitions.close();
  }

  private Answer create(String name, String spec) {
    return definitions.engine.send("POST " + GADGETS, gadget(name, "", spec));
  }

  private Answer patch(String name, String spec) {
    return definitions.engine.patch(GADGETS + "/" + name, "{\"spec\":" + spec + "}");
  }

  private Answer apply(String name, String metadata, String spec) {
    return definitions.engine.send(
        "PATCH " + GADGETS + "/" + name + "?fieldManager=me",
        gadget(name, metadata, spec),
        "application/apply-patch+yaml");
  }

  private static String gadget(String name, String metadata, String spec) {
    return """
    {"apiVersion":"example.com/v1","kind":"Gadget","metadata":{"name":"%s"%s},"spec":%s}
    """
        .formatted(name, metadata, spec);
  }

  private static long generation(Answer answer) {
    assertThat(answer.code()).as("%s", answer.body()).isBetween(200, 201);
    return answer.body().integer("metadata", "generation").orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"a, ratio, 1.0, 2", "b, size, 1e2, 2", "c, ratio, 1.50, 1", "d, ratio, 1, 1"})
  void onlyAWholeFloatIsAChangeEachTime(String name, String field, String number, long expected) {
    String spec = "{\"%s\":%s}".formatted(field, number);
    Answer created = create(name, spec);

    Answer patched = patch(name, spec);

    assertThat(generation(patched)).isEqualTo(expected);
    assertThat(patched.body().get("spec")).isEqualTo(created.body().get("spec"));
    assertThat(generation(patch(name, "{}"))).isEqualTo(expected);
  }

  @Test
  void applyReadsAWholeFloatAsAnInteger() {
    assertThat(generation(apply("applied", "", "{\"count\":2.0}"))).isEqualTo(1);
    assertThat(generation(apply("applied", "", "{\"count\":2.0}"))).isEqualTo(1);
  }

  @Test
  void rulesSeeAWholeFloatAsAFloat() {
    assertThat(create("count", "{\"count\":2.0}").text("message"))
        .contains("invalid data, expected int, got float64");

    assertThat(create("free", "{\"free\":{\"a\":1.0}}").code()).isEqualTo(201);
    assertThat(patch("free", "{\"free\":{\"a\":1.0}}").code()).isEqualTo(422);
    assertThat(patch("free", "{\"free\":{\"a\":1}}").code()).isEqualTo(200);
  }

  @Test
  void metadataMayHaveAWholeFloat() {
    String gadget = gadget("metadata", ",\"generation\":1.0", "{}");

    assertThat(generation(definitions.engine.send("POST " + GADGETS, gadget))).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"time, creationTimestamp, null", "labels, labels, {}"})
  void emptyMetadataOfAnEmbeddedObjectIsAChangeInEachApply(String name, String key, String value) {
    String spec =
        "{\"template\":{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"%s\":%s}}}"
            .formatted(key, value);

    for (long expected = 1; expected <= 3; expected++) {
      Answer answer = apply(name, "", spec);
      assertThat(generation(answer)).isEqualTo(expected);
      assertThat(answer.body().object("spec", "template", "metadata"))
          .contains(ObjectValue.empty());
    }
    assertThat(generation(patch(name, spec))).isEqualTo(3);
  }

  @Test
  void anAppliedNullDoesNotChangeWhatOnlyTheServerSets() {
    String finalizer = ",\"finalizers\":[\"example.com/a\"]";
    apply("deleted", finalizer, "{}");
    definitions.engine.send("DELETE " + GADGETS + "/deleted");

    Answer answer = apply("deleted", finalizer + ",\"deletionGracePeriodSeconds\":null", "{}");

    assertThat(answer.body().integer("metadata", "deletionGracePeriodSeconds")).contains(0L);
  }

  @Test
  void anUpdateRemovesEmptyMetadataFromTheStoreOnce() {
    Answer applied = apply("owners", ",\"ownerReferences\":[]", "{\"size\":1}");
    assertThat(applied.body().at("metadata", "ownerReferences")).isEmpty();

    Answer first = patch("owners", "{}");
    Answer second = patch("owners", "{}");

    assertThat(first.text("metadata", "resourceVersion"))
        .isNotEqualTo(applied.text("metadata", "resourceVersion"))
        .isEqualTo(second.text("metadata", "resourceVersion"));
    assertThat(second.body().at("metadata", "generation")).contains(Value.of(1));
  }
}
