package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.registry.KnownGoodObject;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.write.PatchOperation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Checks what writes know of earlier ones, and that rules which depend on other fields still apply
/// to unchanged subtrees. [EnginePair] compares each response with that of the full way.
class KnownGoodObjectsTest {
  private static final String PODS = "/api/v1/namespaces/a/pods";
  private static final String CONTAINERS =
      "'containers':[{'name':'c','image':'i','resources':{'limits':{'cpu':'1'}}}]";

  private static EnginePair engines;
  private static ServedResource pods;

  @BeforeAll
  static void start() throws Exception {
    engines = new EnginePair(KubernetesRelease.DEFAULT.defaults());
    pods =
        engines.skipping.catalog.get().findServed(GroupVersionResource.core("pods")).orElseThrow();
  }

  @AfterAll
  static void stop() {
    engines.close();
  }

  @Test
  void anUpdateOfTheWholeObjectKeepsTheInstancesOfUnchangedSubtrees() {
    Answer created = createPod("{'name':'put'}", CONTAINERS);
    ObjectValue before = storedPod("put").value();

    ObjectValue changed = created.body().withAt(Value.of("v"), "metadata", "labels", "k");
    send("PUT " + PODS + "/put", JsonWriter.text(changed));

    ObjectValue after = storedPod("put").value();
    assertThat(after.text("metadata", "labels", "k")).contains("v");
    assertThat(after.get("spec")).containsSame(before.get("spec").orElseThrow());
    assertThat(after.get("status")).containsSame(before.get("status").orElseThrow());
  }

  @Test
  void podsOfOneTemplateShareSubtrees() {
    Answer first = createPod("{'generateName':'web-'}", CONTAINERS);
    Answer second = createPod("{'generateName':'web-'}", CONTAINERS);

    assertThat(storedPod(second.text("metadata", "name")).value().at("spec", "containers"))
        .containsSame(
            storedPod(first.text("metadata", "name"))
                .value()
                .at("spec", "containers")
                .orElseThrow());
  }

  @Test
  void podsOfDifferentNamespacesShareNoSubtrees() {
    String spec = "'containers':[{'name':'c','image':'i','args':['password']}]";
    String pod = "{'metadata':{'name':'tenant','generateName':'tenant-'},'spec':{" + spec + "}}";
    send("POST /api/v1/namespaces/b/pods", pod);
    send("POST " + PODS, pod);

    assertThat(argumentsOf(storedPod("a", "tenant")))
        .isNotSameAs(argumentsOf(storedPod("b", "tenant")));
  }

  private static Value argumentsOf(ObjectVersion pod) {
    return pod.value().objects("spec", "containers").getFirst().get("args").orElseThrow();
  }

  @Test
  void admissionGivesASharedPortAnotherDefault() {
    String spec = "'containers':[{'name':'c','image':'i','ports':[{'containerPort':80}]}]";
    createPod("{'generateName':'port-'}", spec);

    Answer onHost = createPod("{'generateName':'port-','labels':{'network':'host'}}", spec);

    ObjectValue container = onHost.body().objects("spec", "containers").getFirst();
    assertThat(container.objects("ports").getFirst().integer("hostPort")).contains(80L);
  }

  @Test
  void aPodIsKnownAsValidUntilItIsBoundAndAsCompleteUntilItIsGone() {
    createPod("{'name':'life'}", CONTAINERS);
    assertThat(known("life").isValid()).isTrue();

    send("POST " + PODS + "/life/binding", "{'metadata':{'name':'life'},'target':{'name':'n'}}");
    assertThat(known("life").isValid()).isFalse();

    patch(PODS + "/life/status", "{'status':{'podIP':'10.0.0.1'}}");
    assertThat(known("life").complete().isEmpty()).isFalse();

    send("DELETE " + PODS + "/life", "");
    assertThat(known("life").complete().isEmpty()).isFalse();
  }

  private KnownGoodObject known(String name) {
    ObjectVersion pod = storedPod(name);
    return pod.forms().known(pods, pod.value());
  }

  @Test
  void aBindingCannotMakeAPodInvalid() {
    createPod("{'name':'label'}", CONTAINERS);
    String binding =
        "{'metadata':{'name':'label','labels':{'k':'not valid'}},'target':{'name':'n'}}";

    assertThat(send("POST " + PODS + "/label/binding", binding).code()).isEqualTo(500);
    assertThat(patch(PODS + "/label/status", "{'status':{'message':'m'}}").code()).isEqualTo(200);
  }

  @Test
  void theNameOfAPodIsCheckedWithItsEphemeralVolumes() {
    String spec =
        CONTAINERS
            + ",'volumes':[{'name':'v','ephemeral':{'volumeClaimTemplate':{'spec':"
            + "{'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1'}}}}}}]";
    assertThat(createPod("{'generateName':'e-'}", spec).code()).isEqualTo(201);

    String longName = "{'generateName':'e-','name':'" + "x".repeat(253) + "'}";
    assertThat(createPod(longName, spec).code()).isEqualTo(422);
  }

  @Test
  void aMountIsCheckedWithTheClaimsOfItsStatefulSet() {
    String request = "POST /apis/apps/v1/namespaces/a/statefulsets";
    String set =
        "{'metadata':{'generateName':'s-'},'spec':{%s'selector':{'matchLabels':{'a':'b'}},"
            + "'template':{'metadata':{'labels':{'a':'b'}},'spec':{'containers':"
            + "[{'name':'c','image':'i','volumeMounts':[{'name':'v','mountPath':'/v'}]}]}}}}";
    String claims =
        "'volumeClaimTemplates':[{'metadata':{'name':'v'},'spec':"
            + "{'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1'}}}}],";

    assertThat(send(request, set.replace("%s", claims)).code()).isEqualTo(201);
    assertThat(send(request, set.replace("%s", "")).code()).isEqualTo(422);
  }

  @Test
  void aLoopbackAddressIsCheckedAgainWithoutItsLabel() {
    String path = "/api/v1/namespaces/default/endpoints";
    Answer created =
        send(
            "POST " + path,
            "{'metadata':{'name':'e','labels':{'kubernetes.io/service-name':'kubernetes'}},"
                + "'subsets':[{'addresses':[{'ip':'127.0.0.1'}]}]}");
    assertThat(created.code()).isEqualTo(201);
    assertThat(patch(path + "/e", "{'metadata':{'labels':null}}").code()).isEqualTo(200);

    String added = "{'subsets':[{'addresses':[{'ip':'127.0.0.1'},{'ip':'10.0.0.1'}]}]}";
    assertThat(patch(path + "/e", added).code()).isEqualTo(422);
  }

  @Test
  void aDeeplyNestedObjectThatAnotherMemberWroteCanBeDeleted() throws Exception {
    ObjectValue schema = ObjectValue.empty();
    for (int i = 0; i < JsonReader.MAX_DEPTH - 10; i++) {
      schema = ObjectValue.of("items", schema);
    }
    ObjectValue version = ObjectValue.empty().withAt(schema, "schema", "openAPIV3Schema");
    ObjectValue crd =
        ObjectValue.empty()
            .withAt(Value.of("deep"), "metadata", "name")
            .withAt(new ListValue(List.of(version)), "spec", "versions");
    GroupVersionResource crds =
        new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");
    try (EngineFixture engine = new EngineFixture()) {
      engine.store.create(
          EngineFixture.CATALOG.find(crds).orElseThrow(),
          new ObjectKey("", "deep"),
          crd,
          Deadline.usual());

      Answer deleted =
          engine.send("DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/deep");

      assertThat(deleted.text("metadata", "deletionTimestamp")).isNotEmpty();
    }
  }

  private static Answer createPod(String metadata, String spec) {
    return send("POST " + PODS, "{'metadata':" + metadata + ",'spec':{" + spec + "}}");
  }

  private static ObjectVersion storedPod(String name) {
    return storedPod("a", name);
  }

  private static ObjectVersion storedPod(String namespace, String name) {
    // A consistent read waits for the cache.
    send("GET /api/v1/namespaces/" + namespace + "/pods/" + name, "");
    return engines
        .skipping
        .store
        .cachedReadable(pods.definition(), new ObjectKey(namespace, name))
        .orElseThrow();
  }

  private static Answer send(String request, String body) {
    return engines.send(request, body.replace('\'', '"'), "application/json");
  }

  private static Answer patch(String path, String body) {
    return engines.send("PATCH " + path, body.replace('\'', '"'), PatchOperation.MERGE_PATCH);
  }
}
