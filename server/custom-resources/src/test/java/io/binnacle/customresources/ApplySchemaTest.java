package io.binnacle.customresources;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.admission.AdmissionObjectConverter;
import io.binnacle.kernel.admission.RequestScope;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the schema of a custom resource affects what is applied, owned and validated.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplySchemaTest {
  private static final String GADGETS = "/apis/example.com/v1/namespaces/default/gadgets";

  private static final String DEFINITION =
      """
      {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
       "metadata":{"name":"gadgets.example.com"},
       "spec":{"group":"example.com","scope":"Namespaced",
        "names":{"plural":"gadgets","kind":"Gadget"},
        "versions":[{"name":"v1","served":true,"storage":true,
         "subresources":{"scale":{"specReplicasPath":".spec.size","statusReplicasPath":".status.size"}},
         "schema":{"openAPIV3Schema":{"type":"object","properties":{
          "spec":{"type":"object","properties":{
           "name":{"type":"string"},
           "size":{"type":"integer"},
           "automated":{"type":"object","properties":{"selfHeal":{"type":"boolean"}}},
           "numbers":{"type":"array","x-kubernetes-list-type":"set","items":{"type":"number"}},
           "selector":{"type":"object","x-kubernetes-map-type":"atomic",
            "additionalProperties":{"type":"string"}},
           "tags":{"type":"array","items":{"type":"string"}}}}}}}}]}}
      """;

  private final CrdFixture definitions = new CrdFixture();

  ApplySchemaTest() throws Exception {}

  @BeforeAll
  void define() throws Exception {
    definitions
        .start()
        .create(
            "/api/v1/namespaces",
            "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"default\"}}");
    definitions.create(CrdFixture.DEFINITIONS, DEFINITION);
    definitions.awaitCondition("gadgets.example.com", "Established=True");
  }

  @AfterAll
  void close() {
    definitions.close();
  }

  private static String gadget(String name, String spec) {
    return """
    {"apiVersion":"example.com/v1","kind":"Gadget","metadata":{"name":"%s"},"spec":%s}
    """
        .formatted(name, spec);
  }

  private Answer apply(String name, String manager, String spec) {
    return definitions.engine.send(
        "PATCH " + GADGETS + "/" + name + "?fieldManager=" + manager,
        gadget(name, spec),
        "application/apply-patch+yaml");
  }

  private ObjectValue storedSpec(String name) {
    return definitions
        .engine
        .send("GET " + GADGETS + "/" + name)
        .body()
        .object("spec")
        .orElseThrow();
  }

  private static String message(Answer answer) {
    return answer.body().text("message").orElse("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a | {name: x, automated: {selfHeal: true}} | {name: x, automated: {}} | spec.automated in body must be of type object
          b | {name: x}                              | {}                       | spec in body must be of type object
          c | {name: x, numbers: [1]}                | {name: x, numbers: null} | spec.numbers in body must be of type array
          """)
  void anAppliedFieldIsNotDroppedSilently(String name, String first, String second, String error) {
    ObjectValue before = apply(name, "me", first).body().object("spec").orElseThrow();
    Answer answer = apply(name, "me", second);
    assertThat(answer.code()).isEqualTo(422);
    assertThat(message(answer)).contains(error);
    assertThat(storedSpec(name)).isEqualTo(before);
  }

  @Test
  void aMutatingPluginDoesNotHideAnAppliedNull() {
    MutatingAdmission patching =
        new MutatingAdmission() {
          @Override
          public boolean handles(Operation operation, GroupVersionResource resource, String sub) {
            return true;
          }

          @Override
          public Mutation mutate(AdmissionRequest request) throws SpiException {
            byte[] patch =
                "[{\"op\":\"add\",\"path\":\"/spec/name\",\"value\":\"x\"}]".getBytes(UTF_8);
            return new Mutation.Changed(
                request.context().patch(request, patch).object().orElseThrow(), List.of());
          }
        };
    AdmissionRequest request =
        new AdmissionRequest(
            Operation.CREATE,
            new GroupVersionKind("example.com", "v1", "Gadget"),
            new GroupVersionResource("example.com", "v1", "gadgets"),
            "",
            new ObjectKey("default", "a"),
            UserInfo.of("user"),
            Optional.of(JsonReader.readStored(gadget("a", "{\"automated\":null}").getBytes(UTF_8))),
            Optional.empty(),
            ObjectValue.empty(),
            /* dryRun= */ false);
    try (Metrics metrics = new Metrics()) {
      AdmissionChain chain =
          new AdmissionChain(
              List.of(new AdmissionChain.OrderedPlugin("patching", 1, patching)),
              new AdmissionObjectConverter(
                  definitions.engine.catalog, definitions.objects::get, definitions.objects::get),
              metrics.admission());
      RequestScope scope = new RequestScope(_ -> {}, (_, _) -> {}, Deadline.usual());
      assertThat(chain.mutate(request, scope).orElseThrow().object("spec").orElseThrow().names())
          .containsExactlyInAnyOrder("automated", "name");
    }
  }

  @Test
  void anApplyCannotChangeTheScale() {
    assertThat(apply("scaled", "me", "{size: 1}").code()).isEqualTo(201);

    assertThat(applyScale(1)).isEqualTo(200);
    assertThat(applyScale(2)).isEqualTo(500);
    assertThat(storedSpec("scaled").integer("size")).contains(1L);
  }

  private int applyScale(int replicas) {
    return definitions
        .engine
        .send(
            "PATCH " + GADGETS + "/scaled/scale?fieldManager=scaler&force=true",
            "{apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: " + replicas + "}}",
            "application/apply-patch+yaml")
        .code();
  }

  @Test
  void aFieldThatIsNoLongerAppliedIsRemoved() {
    assertThat(apply("d", "me", "{name: x, automated: {selfHeal: true}}").code()).isEqualTo(201);
    assertThat(apply("d", "me", "{name: x}").code()).isEqualTo(200);
    assertThat(storedSpec("d").names()).containsExactly("name");
  }

  /// The patch writes the managed fields that an earlier, granular schema would have left.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          selector | {a: x} | {"f:a":{}}         | {b: z}
          tags     | [a]    | {"v:\\"a\\"":{}} | [b]
          """)
  void theOwnerOfAPartOwnsAllOfAValueThatBecameAtomic(
      String field, String first, String parts, String second) {
    assertThat(apply(field, "one", "{%s: %s}".formatted(field, first)).code()).isEqualTo(201);
    Answer granular =
        definitions.engine.patch(
            GADGETS + "/" + field,
            """
            {"metadata":{"managedFields":[{"manager":"one","operation":"Apply",
             "apiVersion":"example.com/v1","fieldsType":"FieldsV1",
             "fieldsV1":{"f:spec":{"f:%s":%s}}}]}}
            """
                .formatted(field, parts));
    assertThat(granular.code()).isEqualTo(200);
    assertThat(message(apply(field, "two", "{%s: %s}".formatted(field, second))))
        .isEqualTo("Apply failed with 1 conflict: conflict with \"one\": .spec." + field);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          e | [1, 1.0]       | 201
          f | [1, 1]         | 422
          g | [1.0, 1e0]     | 422
          h | [1, 1.0, 1.00] | 422
          """)
  void aSetDistinguishesIntegersFromFloats(String name, String numbers, int code) {
    Answer answer =
        definitions.engine.send("POST " + GADGETS, gadget(name, "{\"numbers\":" + numbers + "}"));
    assertThat(answer.code()).as("%s", answer.body()).isEqualTo(code);
    if (code == 201) {
      assertThat(storedSpec(name).items("numbers")).hasToString("[1, 1]");
    }
  }
}
