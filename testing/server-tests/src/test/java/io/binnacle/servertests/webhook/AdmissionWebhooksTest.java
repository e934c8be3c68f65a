package io.binnacle.servertests.webhook;

import static io.binnacle.servertests.webhook.WebhookedServer.CONFIGMAPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.cluster.join.JoinToken;
import io.binnacle.servertests.webhook.WebhookedServer.Answer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Webhooks in the life of objects.
@Timeout(120)
class AdmissionWebhooksTest {
  private static final TestWebhooks.Answer ALLOW = TestWebhooks.response("{\"allowed\": true}");
  private static final TestWebhooks.Answer DENY = TestWebhooks.response("{\"allowed\": false}");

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

  @Test
  void webhooksSeeEveryWriteOfAnObject() throws Exception {
    String path = CONFIGMAPS + "/seen";
    String mutating =
        server.configure(
            "mutating",
            webhooks.webhook(
                "adding",
                TestWebhooks.patch(
                    "[{\"op\": \"add\", \"path\": \"/data/by\", \"value\": \"webhook\"}]"),
                "{\"rules\": [{\"operations\": [\"CREATE\"], \"apiGroups\": [\"\"],"
                    + " \"apiVersions\": [\"v1\"], \"resources\": [\"configmaps\"]}]}"));
    String validating = server.configure("validating", webhooks.webhook("seeing", ALLOW, "{}"));

    assertThat(server.createConfigMap("seen").body().text("data", "by")).contains("webhook");
    Answer merged = server.merge(path, "{\"data\": {\"b\": \"2\"}}");
    assertThat(merged.code()).as(merged.message()).isEqualTo(200);
    assertThat(
            server
                .send(
                    "PATCH",
                    path + "?fieldManager=me",
                    "application/apply-patch+yaml",
                    "{apiVersion: v1, kind: ConfigMap, data: {c: '3'}}")
                .code())
        .isEqualTo(200);
    assertThat(server.delete(path + "?dryRun=All").code()).isEqualTo(200);
    assertThat(server.delete(path).code()).isEqualTo(200);
    server.remove(mutating);
    server.remove(validating);

    // The server tries an update again if its copy of the object was old.
    assertThat(webhooks.received("seeing").stream().map(AdmissionWebhooksTest::seen).distinct())
        .containsExactly(
            "CREATE {by: webhook} from {}",
            "UPDATE {by: webhook} from {by: webhook}",
            "DELETE {} from {by: webhook} (dry run)",
            "DELETE {} from {by: webhook}");
  }

  private static String seen(ObjectValue review) {
    ObjectValue request = review.object("request").orElseThrow();
    return request.text("operation").orElse("")
        + " "
        + by(request, "object")
        + " from "
        + by(request, "oldObject")
        + (request.flag("dryRun") ? " (dry run)" : "");
  }

  private static String by(ObjectValue request, String object) {
    return request.text(object, "data", "by").map(by -> "{by: " + by + "}").orElse("{}");
  }

  @Test
  void everyWebhookContinuesTheTraceOfTheRequest() throws Exception {
    String traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    String mutating = server.configure("mutating", webhooks.webhook("first", ALLOW, "{}"));
    String validating =
        server.configure(
            "validating",
            webhooks.webhook("second", ALLOW, "{}"),
            webhooks.webhook("beside-it", ALLOW, "{}"));
    Answer answer =
        server.send(
            "POST",
            CONFIGMAPS + "?dryRun=All",
            Map.of(
                "content-type", "application/json", "traceparent", traceparent, "baggage", "a=1"),
            "{\"metadata\": {\"name\": \"traced\"}}");
    server.remove(mutating);
    server.remove(validating);

    assertThat(answer.code()).as(answer.message()).isEqualTo(201);
    for (String webhook : List.of("first", "second", "beside-it")) {
      assertThat(webhooks.lastHeaders(webhook).all("traceparent"))
          .as(webhook)
          .containsExactly(traceparent);
      assertThat(webhooks.lastHeaders(webhook).all("baggage")).as(webhook).containsExactly("a=1");
    }
  }

  @Test
  void aWebhookForEverythingCannotProtectItsOwnConfiguration() throws Exception {
    String everything =
        "{\"rules\": [{\"operations\": [\"*\"], \"apiGroups\": [\"*\"], \"apiVersions\": [\"*\"],"
            + " \"resources\": [\"*/*\"]}], \"namespaceSelector\": {\"matchExpressions\":"
            + " [{\"key\": \"kubernetes.io/metadata.name\", \"operator\": \"NotIn\","
            + " \"values\": [\"default\", \"kube-system\"]}]}}";
    String configuration =
        server.configure("validating", webhooks.webhook("jealous", DENY, everything));
    assertThat(server.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"n\"}}").message())
        .isEqualTo(
            "admission webhook \"jealous.example.com\" denied the request without explanation");
    assertThat(server.merge(configuration, "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}").code())
        .isEqualTo(200);
    server.remove(configuration);
    assertThat(server.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"n\"}}").code())
        .isEqualTo(201);
  }

  @Test
  void aWebhookCannotBlockLeaderElectionOrJoinTokens() throws Exception {
    String rules =
        """
        {"rules": [{"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"],
                    "resources": ["leases", "secrets"]}],
         "objectSelector": {"matchLabels": {"watched": "true"}}}
        """;
    server.create(
        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
        """
        {"metadata": {"name": "writers"}, "subjects": [{"kind": "Group", "name": "writers"}],
         "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"}}
        """);
    String lease = "{\"metadata\": {\"name\": \"l\", \"labels\": {\"watched\": \"true\"}}}";
    String leases = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";
    String secrets = "/api/v1/namespaces/kube-system/secrets";
    ObjectValue token =
        new JoinToken("abcdef", "0123456789abcdef")
            .toSecret(Instant.now())
            .withAt(Value.of("true"), "metadata", "labels", "watched");
    String joinToken = JsonWriter.text(token);
    String nodeToken = joinToken.replace("binnacle-member", "authentication");

    for (String kind : List.of("mutating", "validating")) {
      String configuration = server.configure(kind, webhooks.webhook("all", DENY, rules));

      assertThat(dryRunAs("system:apiserver", "system:masters", leases, lease).code())
          .isEqualTo(201);
      assertThat(dryRunAs("admin", "system:masters", secrets, joinToken).code()).isEqualTo(201);
      assertThat(
              List.of(
                  dryRunAs("admin", "system:masters", leases, lease),
                  dryRunAs("admin", "system:masters", secrets, nodeToken),
                  dryRunAs("system:apiserver", "writers", leases, lease),
                  dryRunAs("admin", "writers", secrets, joinToken)))
          .allSatisfy(answer -> assertThat(answer.message()).contains("denied the request"));
      server.remove(configuration);
    }
  }

  private static WebhookedServer.Answer dryRunAs(
      String user, String group, String path, String object) {
    return server.send(
        "POST",
        path + "?dryRun=All",
        Map.of(
            "content-type",
            "application/json",
            "impersonate-user",
            user,
            "impersonate-group",
            group),
        object);
  }

  @Test
  void aWebhookIsCalledOnlyIfItsMatchConditionsAreTrue() throws Exception {
    String configuration =
        server.configure(
            "validating",
            webhooks.webhook(
                "choosy",
                DENY,
                "{\"matchConditions\": [{\"name\": \"secret\", \"expression\":"
                    + " \"object.metadata.name.startsWith('secret-')\"}]}"));
    assertThat(server.createConfigMap("public-one").code()).isEqualTo(201);
    assertThat(server.createConfigMap("secret-one").message())
        .isEqualTo(
            "admission webhook \"choosy.example.com\" denied the request without explanation");
    server.remove(configuration);
  }

  @Test
  void deletionsCannotBePatched() throws Exception {
    assertThat(server.createConfigMap("kept").code()).isEqualTo(201);
    String configuration =
        server.configure(
            "mutating",
            webhooks.webhook(
                "late",
                TestWebhooks.patch("[{\"op\": \"add\", \"path\": \"/data/x\", \"value\": \"y\"}]"),
                "{\"failurePolicy\": \"Ignore\"}"));
    assertThat(server.delete(CONFIGMAPS + "/kept").message())
        .isEqualTo(
            "Internal error occurred: admission webhook \"late.example.com\" attempted to modify"
                + " the object, which is not supported for this operation");
    server.remove(configuration);
    assertThat(server.delete(CONFIGMAPS + "/kept").code()).isEqualTo(200);
  }

  @Test
  void aWebhookIsCalledThroughItsService() throws Exception {
    String service =
        "{\"metadata\": {\"name\": \"hooks\"}, \"spec\": {\"type\": \"ExternalName\","
            + " \"externalName\": \"localhost\"}}";
    assertThat(server.create("/api/v1/namespaces/default/services", service).code()).isEqualTo(201);
    ObjectValue webhook =
        TestWebhooks.at(
            "{\"service\": {\"namespace\": \"default\", \"name\": \"hooks\", \"path\": \"/served\","
                + " \"port\": %d}, \"caBundle\": \"%s\"}"
                    .formatted(webhooks.port(), webhooks.caBundle()),
            webhooks.webhook("served", DENY, "{}"));
    String configuration = server.configure("validating", webhook);
    assertThat(server.createConfigMap("served").code()).isEqualTo(400);
    server.remove(configuration);
  }

  @Test
  void aWebhookForAnotherVersionGetsThatVersion() throws Exception {
    String rules =
        "{\"rules\": [{\"operations\": [\"*\"], \"apiGroups\": [\"autoscaling\"],"
            + " \"apiVersions\": [\"v1\"], \"resources\": [\"horizontalpodautoscalers\"]}]}";
    String configuration =
        server.configure(
            "mutating",
            webhooks.webhook(
                "old",
                TestWebhooks.patch(
                    "[{\"op\": \"replace\", \"path\": \"/spec/targetCPUUtilizationPercentage\","
                        + " \"value\": 70}]"),
                rules));
    Answer answer =
        server.create(
            "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers",
            "{\"metadata\": {\"name\": \"h\"}, \"spec\": {\"maxReplicas\": 2, \"scaleTargetRef\":"
                + " {\"apiVersion\": \"apps/v1\", \"kind\": \"Deployment\", \"name\": \"d\"},"
                + " \"metrics\": [{\"type\": \"Resource\", \"resource\": {\"name\": \"cpu\","
                + " \"target\": {\"type\": \"Utilization\", \"averageUtilization\": 50}}}]}}");
    server.remove(configuration);
    assertThat(answer.code()).as(answer.message()).isEqualTo(201);
    ObjectValue metric = (ObjectValue) answer.body().items("spec", "metrics").getFirst();
    assertThat(metric.integer("resource", "target", "averageUtilization")).contains(70L);
    assertThat(webhooks.received("old").getFirst().text("request", "requestKind", "version"))
        .contains("v2");
  }

  @Test
  void aWebhookAlsoMutatesObjectsThatAreNotStored() throws Exception {
    String configuration =
        server.configure(
            "mutating",
            webhooks.webhook(
                "binding",
                TestWebhooks.patch(
                    "[{\"op\": \"replace\", \"path\": \"/target/name\", \"value\": \"other\"}]"),
                "{\"rules\": [{\"operations\": [\"CREATE\"], \"apiGroups\": [\"\"],"
                    + " \"apiVersions\": [\"v1\"], \"resources\": [\"pods/binding\"]}]}"));
    String pods = "/api/v1/namespaces/default/pods";
    String pod =
        "{\"metadata\": {\"name\": \"p\"}, \"spec\": {\"containers\":"
            + " [{\"name\": \"c\", \"image\": \"i\"}]}}";
    assertThat(server.create(pods, pod).code()).isEqualTo(201);
    String binding = "{\"metadata\": {\"name\": \"p\"}, \"target\": {\"name\": \"first\"}}";
    assertThat(server.create(pods + "/p/binding", binding).code()).isEqualTo(201);
    server.remove(configuration);
    assertThat(server.merge(pods + "/p", "{}").body().text("spec", "nodeName")).contains("other");
  }

  @Test
  void warningsComeWithAnyResponse() throws Exception {
    String configuration =
        server.configure(
            "validating",
            webhooks.webhook(
                "warning",
                TestWebhooks.response("{\"allowed\": false, \"warnings\": [\"mind the gap\"]}"),
                "{}"));
    assertThat(server.createConfigMap("warned").warnings())
        .containsExactly("299 - \"mind the gap\"");
    server.remove(configuration);
  }

  private static String onCreationOf(String resource) {
    return """
    {"rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"],
                "resources": ["%s"]}],
     "objectSelector": {"matchLabels": {"hooked": "yes"}}}
    """
        .formatted(resource);
  }

  @Test
  void stringDataFromAWebhookIsMergedBeforeValidation() throws Exception {
    TestWebhooks.Answer fill =
        TestWebhooks.patch(
            "[{\"op\": \"add\", \"path\": \"/stringData\", \"value\": {\"password\": \"new\"}}]");
    String mutating =
        server.configure("mutating", webhooks.webhook("filling", fill, onCreationOf("secrets")));
    Answer created =
        server.create(
            "/api/v1/namespaces/default/secrets?dryRun=All",
            """
            {"metadata": {"name": "filled", "labels": {"hooked": "yes"}},
             "type": "kubernetes.io/basic-auth"}
            """);
    server.remove(mutating);

    assertThat(created.code()).as(created.message()).isEqualTo(201);
    assertThat(created.body().text("data", "password")).contains("bmV3");
    assertThat(created.body().has("stringData")).isFalse();
  }

  @Test
  void webhooksSeeTheDefaultsOfATokenRequest() throws Exception {
    String accounts = "/api/v1/namespaces/default/serviceaccounts";
    String rules = onCreationOf("serviceaccounts/token");
    server.create(accounts, "{\"metadata\": {\"name\": \"robot\"}}");
    String mutating = server.configure("mutating", webhooks.webhook("early", ALLOW, rules));
    String validating = server.configure("validating", webhooks.webhook("late", DENY, rules));
    Answer answer =
        server.create(
            accounts + "/robot/token", "{\"metadata\": {\"labels\": {\"hooked\": \"yes\"}}}");
    server.remove(mutating);
    server.remove(validating);

    assertThat(answer.message()).contains("\"late.example.com\" denied");
    assertThat(
            webhooks
                .received("early")
                .getLast()
                .integer("request", "object", "spec", "expirationSeconds"))
        .contains(3600L);
    ObjectValue late =
        webhooks.received("late").getLast().object("request", "object").orElseThrow();
    assertThat(late.text("metadata", "name")).contains("robot");
    assertThat(late.items("spec", "audiences")).isNotEmpty();
  }
}
