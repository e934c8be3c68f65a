package io.binnacle.apis.engine;

import static io.binnacle.apimachinery.features.FeatureGate.ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.kernel.write.ApplyOperation;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The generic operations follow the Kubernetes version. The responses are kube-apiserver's.
class EngineOptionsTest {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String UNSAFE = "?ignoreStoreReadErrorWithClusterBreakingPotential=true";

  private static EngineFixture withConfigMap(String version) throws Exception {
    EngineFixture engine = new EngineFixture(KubernetesRelease.of(version).defaults());
    assertThat(
            engine
                .send("POST " + MAPS, "{\"metadata\":{\"name\":\"a\"},\"data\":{\"a\":\"1\"}}")
                .code())
        .isEqualTo(201);
    return engine;
  }

  @ParameterizedTest
  @CsvSource({"1.34, 500", "1.35, 400"})
  void malformedDeleteOptionsAreABadRequestSince135(String version, int code) throws Exception {
    try (EngineFixture engine = withConfigMap(version)) {
      assertThat(engine.send("DELETE " + MAPS + "/a", "{").code()).isEqualTo(code);
      assertThat(engine.send("DELETE " + MAPS, "{\"gracePeriodSeconds\":\"a\"}").code())
          .isEqualTo(code);
      assertThat(engine.send("DELETE " + MAPS + "/a", "{\"propagationPolicy\":\"a\"}").code())
          .isEqualTo(422);
    }
  }

  @ParameterizedTest
  @CsvSource({"1.37, 0", "1.38, 1"})
  void removingTheLastFinalizerReportsTheDeletionsVersionSince138(String version, int later)
      throws Exception {
    try (EngineFixture engine = withConfigMap(version)) {
      engine.patch(MAPS + "/a", "{\"metadata\":{\"finalizers\":[\"example.com/a\"]}}");
      engine.send("DELETE " + MAPS + "/a");
      long marked = versionOf(engine.send("GET " + MAPS + "/a"));
      assertThat(versionOf(engine.patch(MAPS + "/a", "{\"metadata\":{\"finalizers\":null}}")))
          .isEqualTo(marked + later);
    }
  }

  private static long versionOf(Answer answer) {
    return Long.parseLong(answer.body().text("metadata", "resourceVersion").orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({"1.37, \\u003ca\\\\u003e", "1.38, <a\\\\u003e"})
  void theKeysOfManagedFieldsHaveNoHtmlEscapesSince138(String version, String uid)
      throws Exception {
    try (EngineFixture engine = withConfigMap(version)) {
      Answer patched =
          engine.patch(
              MAPS + "/a",
              "{'metadata':{'ownerReferences':[{'apiVersion':'v1','kind':'A','name':'a','uid':'<a\\\\u003e'}]}}"
                  .replace('\'', '"'));
      assertThat(patched.body().items("metadata", "managedFields"))
          .flatMap(
              entry ->
                  ((ObjectValue) entry)
                      .object("fieldsV1", "f:metadata", "f:ownerReferences")
                      .orElse(ObjectValue.empty())
                      .names())
          .contains("k:{\"uid\":\"" + uid + "\"}");
    }
  }

  private static void corrupt(EngineFixture engine, String name) throws Exception {
    Bytes key = Bytes.utf8("/registry/configmaps/default/" + name);
    engine.backend.store().commit(Commit.create(key, UnreadableValue.of("no key")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.36 | missing | merge-patch+json | {        | configmaps "missing" not found
          1.37 | missing | merge-patch+json | {        | invalid JSON patch
          1.37 | a       | json-patch+json  | ''       | invalid JSON patch
          1.37 | missing | merge-patch+json | 1e999    | configmaps "missing" not found
          1.37 | a       | merge-patch+json | '{"a":1e999}' | error decoding patch: json: cannot unmarshal number 1e999 into Go value
          1.36 | a       | apply-patch+yaml | 'a: ['   | error decoding YAML: error converting YAML to JSON: yaml: line 1
          1.37 | a       | apply-patch+yaml | 'a: ['   | error encoding patch: yaml: line 1
          1.37 | a       | apply-patch+yaml | ' {"a":' | error decoding patch: error converting YAML to JSON: yaml: line 1
          1.37 | a       | apply-patch+yaml | 1        | error decoding patch: error unmarshaling JSON
          1.37 | a       | apply-patch+yaml | '{apiVersion: v1, kind: ConfigMap, kind: ConfigMap}' | error strict decoding patch:
          """)
  void aMalformedPatchIsRejected(
      String version, String name, String type, String body, String error) throws Exception {
    try (EngineFixture engine = withConfigMap(version)) {
      String request = "PATCH " + MAPS + "/" + name + "?fieldManager=m&fieldValidation=Strict";
      assertThat(engine.send(request, body, "application/" + type).text("message"))
          .startsWith(error);
    }
  }

  @ParameterizedTest
  @CsvSource({"1.36, true", "1.37, false"})
  void anApplyCanCreateAnObjectThatIsBeingDeleted(String version, boolean can) throws Exception {
    try (EngineFixture engine = withConfigMap(version)) {
      Answer created =
          engine.send(
              "PATCH " + MAPS + "/b?fieldManager=m",
              "{apiVersion: v1, kind: ConfigMap, metadata: {name: b, deletionGracePeriodSeconds: 5}}",
              ApplyOperation.MEDIA_TYPE);
      assertThat(created.code()).isEqualTo(201);
      assertThat(created.body().at("metadata", "deletionGracePeriodSeconds").isPresent())
          .isEqualTo(can);
    }
  }

  @ParameterizedTest
  @CsvSource({"1.36, 0", "1.37, 1"})
  void anUpdateWithAKeylessItemMayKeepTheManagers(String version, int kept) throws Exception {
    try (EngineFixture engine = withConfigMap(version)) {
      String accounts = "/api/v1/namespaces/default/serviceaccounts";
      engine.send(
          "POST " + accounts, "{\"metadata\":{\"name\":\"a\"},\"secrets\":[{\"name\":\"s\"}]}");
      Answer patched = engine.patch(accounts + "/a", "{\"secrets\":[{\"kind\":\"Secret\"}]}");
      assertThat(patched.code()).isEqualTo(200);
      assertThat(patched.body().items("metadata", "managedFields")).hasSize(kept);
    }
  }

  @Test
  void anUnsafeDeletionCanBeADryRunAndIsOnlyForUnreadableObjects() throws Exception {
    try (EngineFixture engine = withConfigMap("1.37")) {
      corrupt(engine, "x");
      assertThat(engine.send("DELETE " + MAPS + "/missing" + UNSAFE).code()).isEqualTo(404);
      assertThat(engine.send("DELETE " + MAPS + "/a" + UNSAFE).text("message"))
          .isEqualTo(
              "Operation cannot be fulfilled on configmaps \"a\": StorageError: invalid object,"
                  + " Code: 4, Key: /registry/configmaps/default/a, ResourceVersion: 0,"
                  + " AdditionalErrorMsg: unsafe deletion is not allowed because the object is"
                  + " decodable from storage");

      assertThat(engine.send("DELETE " + MAPS + "/x" + UNSAFE + "&dryRun=All").code())
          .isEqualTo(200);
      assertThat(engine.send("GET " + MAPS).code()).isEqualTo(500);
      assertThat(engine.send("DELETE " + MAPS + "/x" + UNSAFE).code()).isEqualTo(200);
      assertThat(engine.send("GET " + MAPS).body().items("items")).hasSize(1);
    }
  }

  @Test
  void theErrorOfAListNamesItsUnreadableObjects() throws Exception {
    try (EngineFixture engine = withConfigMap("1.37")) {
      for (int i = 100; i < 210; i++) {
        corrupt(engine, "x" + i);
      }
      Answer list = engine.send("GET " + MAPS);
      assertThat(list.text("reason")).isEqualTo("StorageReadError");
      assertThat(list.text("message"))
          .isEqualTo(
              "failed to read one or more configmaps from the storage: StorageError: corrupt"
                  + " object, Code: 7, Key: /registry/configmaps/default/x100, ResourceVersion: 0,"
                  + " AdditionalErrorMsg: data from the storage is not transformable revision=0: no"
                  + " key (and 99 more)");
      assertThat(list.body().items("details", "causes")).hasSize(101);
    }
  }

  @Test
  void withoutItsGateAnUnsafeDeletionIsAnOrdinaryOne() throws Exception {
    try (EngineFixture engine =
        new EngineFixture(
            KubernetesRelease.of("1.37").with(ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION, false))) {
      corrupt(engine, "x");
      engine.send("POST " + MAPS, "{\"metadata\":{\"name\":\"a\"}}");
      assertThat(engine.send("GET " + MAPS).text("reason")).isEqualTo("InternalError");
      assertThat(engine.send("DELETE " + MAPS + "/x" + UNSAFE).code()).isEqualTo(500);
      assertThat(engine.send("DELETE " + MAPS + "/a" + UNSAFE).code()).isEqualTo(200);
    }
  }
}
