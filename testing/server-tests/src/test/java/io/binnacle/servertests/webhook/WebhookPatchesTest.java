package io.binnacle.servertests.webhook;

import static io.binnacle.servertests.webhook.WebhookedServer.CONFIGMAPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.servertests.webhook.WebhookedServer.Answer;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The side effects of a webhook's patch. The expected values are those of kube-apiserver.
@Timeout(120)
class WebhookPatchesTest {
  private static final String RULES =
      """
      {"rules": [{"operations": ["CREATE", "UPDATE"], "apiGroups": ["*"], "apiVersions": ["*"],
                  "resources": ["*"]}],
       "objectSelector": {"matchLabels": {"hooked": "%s"}}, "reinvocationPolicy": "%s"}
      """;
  private static final TestWebhooks.Answer ALLOW = TestWebhooks.response("{\"allowed\": true}");
  private static final String ADD_LABEL =
      "{'op': 'add', 'path': '/metadata/labels/a', 'value': 'b'}";

  @TempDir private static Path directory;
  private static TestWebhooks webhooks;
  private static WebhookedServer server;

  @BeforeAll
  static void start() throws Exception {
    webhooks = new TestWebhooks(directory.resolve("webhooks"), Clock.systemUTC());
    server = new WebhookedServer(directory, webhooks);
  }

  @AfterAll
  static void stop() {
    server.close();
    webhooks.close();
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  /// Configures two webhooks for the objects of [#create]: `NAME-first`, which can be reinvoked,
  /// and `NAME`, which patches.
  private static void patchAfterAnother(String name, String operation) throws Exception {
    server.configure(
        "mutating",
        webhooks.webhook(name + "-first", ALLOW, RULES.formatted(name, "IfNeeded")),
        webhooks.webhook(name, patch(operation), RULES.formatted(name, "Never")));
  }

  private static TestWebhooks.Answer patch(String operation) {
    return TestWebhooks.patch(json("[" + operation + "]"));
  }

  private static Answer create(String path, String name, String fields) {
    return server.create(
        path,
        json("{'metadata': {'name': '%1$s', 'labels': {'hooked': '%1$s'}}, %2$s}")
            .formatted(name, json(fields)));
  }

  @Test
  void aPatchWithoutEffectReinvokesOthersIfTheRequestSetsAField() throws Exception {
    patchAfterAnother("idle", "{'op': 'add', 'path': '/metadata/labels/hooked', 'value': 'idle'}");

    create(CONFIGMAPS, "idle", "'data': {'a': '1', 'b': '1'}");
    assertThat(webhooks.received("idle-first")).hasSize(2);
    server.merge(CONFIGMAPS + "/idle", json("{'data': {'a': '2'}}"));
    assertThat(webhooks.received("idle-first")).hasSize(4);
    server.merge(CONFIGMAPS + "/idle", json("{'data': {'b': null}}"));
    assertThat(webhooks.received("idle-first")).hasSize(5);
  }

  @Test
  void patchedConnectOptionsKeepTheirType() throws Exception {
    String rules =
        json(
            "{'rules': [{'operations': ['CONNECT'], 'apiGroups': [''], 'apiVersions': ['v1'],"
                + " 'resources': ['pods/exec']}]}");
    server.configure(
        "mutating",
        webhooks.webhook(
            "exec-first", patch("{'op': 'add', 'path': '/container', 'value': 'c'}"), rules),
        webhooks.webhook("exec", ALLOW, rules));
    server.create("/api/v1/namespaces/default/pods/none/exec?command=ls", "");
    assertThat(
            JsonWriter.text(
                webhooks.received("exec").getLast().at("request", "object").orElseThrow()))
        .isEqualTo(
            json("{'kind':'PodExecOptions','apiVersion':'v1','container':'c','command':['ls']}"));
  }

  @Test
  void aReviewIsNotSentToWebhooks() throws Exception {
    patchAfterAnother("review", ADD_LABEL);
    create("/apis/authentication.k8s.io/v1/tokenreviews", "review", "'spec': {'token': 't'}");
    assertThat(webhooks.received("review")).isEmpty();
  }

  @Test
  void aPatchThatOnlyRemovesADefaultReinvokesOthers() throws Exception {
    String secrets = "/api/v1/namespaces/default/secrets";
    patchAfterAnother("default", "{'op': 'remove', 'path': '/type'}");
    create(secrets, "default", "'type': 'Opaque'");
    int before = webhooks.received("default-first").size();

    server.merge(secrets + "/default", "{}");

    assertThat(webhooks.received("default-first")).hasSize(before + 2);
  }

  @Test
  void aWebhookIsNotReinvokedForItsOwnStringData() throws Exception {
    TestWebhooks.Answer fill = patch("{'op': 'add', 'path': '/stringData', 'value': {'a': 'b'}}");
    server.configure("mutating", webhooks.webhook("own", fill, RULES.formatted("own", "IfNeeded")));

    Answer created = create("/api/v1/namespaces/default/secrets", "own", "'type': 'Opaque'");

    assertThat(created.body().text("data", "a")).contains("Yg==");
    assertThat(webhooks.received("own")).hasSize(1);
  }

  @Test
  void aPatchDropsTheEmptyFieldsOfTheRequest() throws Exception {
    patchAfterAnother("empty", ADD_LABEL);
    create(CONFIGMAPS, "empty", "'immutable': true");

    Answer merged = server.merge(CONFIGMAPS + "/empty", json("{'binaryData': {}}"));

    assertThat(merged.code()).as(merged.message()).isEqualTo(200);
  }

  @Test
  void theNextWebhookSeesTheTimeOfAnAddedTaint() throws Exception {
    patchAfterAnother(
        "taint",
        "{'op': 'add', 'path': '/spec/devices/0/taints',"
            + " 'value': [{'key': 'k', 'effect': 'NoSchedule'}]}");

    create(
        "/apis/resource.k8s.io/v1/resourceslices",
        "taint",
        "'spec': {'driver': 'example.com', 'allNodes': true, 'devices': [{'name': 'd'}],"
            + " 'pool': {'name': 'p', 'resourceSliceCount': 1}}");

    ObjectValue review = webhooks.received("taint-first").getLast();
    ObjectValue device = review.objects("request", "object", "spec", "devices").getFirst();
    assertThat(device.objects("taints").getFirst().text("timeAdded")).isPresent();
  }

  @Test
  void aPatchCannotRemoveTheTemplateGenerationOfADaemonSet() throws Exception {
    patchAfterAnother("set", "{'op': 'remove', 'path': '/metadata/annotations'}");

    Answer created =
        server.create(
            "/apis/apps/v1/namespaces/default/daemonsets?dryRun=All",
            """
            {"metadata": {"name": "set", "labels": {"hooked": "set"},
                          "annotations": {"deprecated.daemonset.template.generation": "7"}},
             "spec": {"selector": {"matchLabels": {"a": "b"}},
                      "template": {"metadata": {"labels": {"a": "b"}},
                                   "spec": {"containers": [{"name": "c", "image": "i"}]}}}}
            """);

    assertThat(
            created
                .body()
                .text("metadata", "annotations", "deprecated.daemonset.template.generation"))
        .contains("7");
  }

  @Test
  void aPatchThatMakesTheSchemasOfACrdDifferIsRejected() throws Exception {
    patchAfterAnother(
        "crd",
        "{'op': 'add', 'path': '/spec/versions/1/schema/openAPIV3Schema/description', 'value':"
            + " 'd'}");

    Answer created =
        server.create(
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All",
            """
            {"metadata": {"name": "as.example.com", "labels": {"hooked": "crd"}},
             "spec": {"group": "example.com", "scope": "Cluster", "names": {"plural": "as", "kind": "A"},
               "versions": [
                 {"name": "v1", "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}},
                 {"name": "v2", "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
            """);

    assertThat(created.code()).isEqualTo(422);
    assertThat(created.message())
        .contains("top-level and per-version schemas are mutually exclusive");
  }

  @Test
  void aPatchOfAnHpaWithoutACpuTargetGetsAWarning() throws Exception {
    patchAfterAnother("hpa", ADD_LABEL);

    Answer created =
        server.create(
            "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers?dryRun=All",
            """
            {"metadata": {"name": "hpa", "labels": {"hooked": "hpa"}, "annotations": {
               "autoscaling.alpha.kubernetes.io/metrics":
                 "[{\\"type\\":\\"Resource\\",\\"resource\\":{\\"name\\":\\"memory\\",\\"targetAverageUtilization\\":1}}]"}},
             "spec": {"maxReplicas": 2, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "D", "name": "d"}}}
            """);

    assertThat(created.warnings()).singleElement().asString().contains("duplicates a metric");
  }
}
