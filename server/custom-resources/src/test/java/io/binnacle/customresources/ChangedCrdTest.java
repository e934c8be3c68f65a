package io.binnacle.customresources;

import static io.binnacle.customresources.CrdFixture.DEFINITIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.engine.EngineClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Writes to objects that were stored before their CRD changed.
class ChangedCrdTest {
  private static final String NAME = "gadgets.example.com";
  private static final String SIZE = "'size':{'type':'string'}";

  private CrdFixture definitions;

  @BeforeEach
  void start() throws Exception {
    definitions = new CrdFixture().start();
    definitions.create("/api/v1/namespaces", json("{'metadata':{'name':'default'}}"));
    definitions.define(NAME, "Gadget", "v1", "v2");
    definitions.awaitCondition(NAME, "Established=True");
  }

  @AfterEach
  void close() {
    definitions.close();
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static String path(String version) {
    return "/apis/example.com/" + version + "/namespaces/default/gadgets/a";
  }

  /// Returns an item of `spec.versions`. Objects are stored in `v1`.
  private static String version(String name, String properties) {
    return """
    {'name':'%s','served':true,'storage':%s,'schema':{'openAPIV3Schema':{'type':'object',
     'properties':{'spec':{'type':'object','properties':{%s}}}}}}
    """
        .formatted(name, name.equals("v1"), properties);
  }

  private static String mode(String byDefault) {
    return "'mode':{'type':'string','default':'" + byDefault + "'}";
  }

  private void redefine(String... versions) {
    String patch = json("{'spec':{'versions':[" + String.join(",", versions) + "]}}");
    Answer changed = definitions.engine.patch(DEFINITIONS + "/" + NAME, patch);
    assertThat(changed.code()).as("%s", changed.body()).isEqualTo(200);
    CrdFixture.await(() -> definitions.served.serves(changed.body()));
  }

  private Answer apply(String version, String spec) {
    return definitions.engine.send(
        "PATCH " + path(version) + "?fieldManager=me",
        "{apiVersion: example.com/%s, kind: Gadget, metadata: {name: a}, spec: %s}"
            .formatted(version, spec),
        "application/apply-patch+yaml");
  }

  private Answer read() {
    return definitions.engine.send("GET " + path("v1"));
  }

  private String writeBack(String version) {
    return definitions.engine.patch(path(version), "{}").text("metadata", "resourceVersion");
  }

  @Test
  void writingAnObjectBackStoresANewDefaultOnce() {
    String created = apply("v1", "{size: s}").text("metadata", "resourceVersion");
    redefine(version("v1", SIZE + "," + mode("old")));

    assertThat(writeBack("v1")).isNotEqualTo(created).isEqualTo(writeBack("v1"));

    redefine(version("v1", SIZE + "," + mode("new")));
    assertThat(read().text("spec", "mode")).isEqualTo("old");
    assertThat(read().body().integer("metadata", "generation")).contains(1L);
  }

  @Test
  void writingAnObjectBackRemovesAPrunedField() {
    apply("v1", "{size: s, mode: m}");
    redefine(version("v1", SIZE));

    writeBack("v1");

    redefine(version("v1", SIZE + ",'mode':{'type':'string'}"));
    assertThat(read().body().at("spec", "mode")).isEmpty();
  }

  /// Otherwise each write of an operator would cause another one.
  @Test
  void aDefaultThatTheWrittenVersionLacksCausesNoWrite() {
    redefine(version("v1", SIZE + "," + mode("old")), version("v2", SIZE));
    String created = apply("v2", "{size: s}").text("metadata", "resourceVersion");

    assertThat(writeBack("v2")).isEqualTo(created);
  }

  @Test
  void aManagerInARemovedVersionFailsEveryApplyUntilTheManagersAreReset() {
    apply("v2", "{size: s}");
    redefine(version("v1", SIZE));

    Answer failed = apply("v1", "{size: s}");
    assertThat(failed.code()).isEqualTo(500);
    assertThat(failed.text("message"))
        .isEqualTo("request to convert CR to an invalid group/version: example.com/v2");

    definitions.engine.patch(path("v1"), json("{'metadata':{'managedFields':[{}]}}"));
    assertThat(read().body().items("metadata", "managedFields")).isEmpty();
    assertThat(apply("v1", "{size: s}").code()).isEqualTo(200);
  }
}
