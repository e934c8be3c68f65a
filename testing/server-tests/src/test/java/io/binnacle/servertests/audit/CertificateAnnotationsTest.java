package io.binnacle.servertests.audit;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Tier;
import io.binnacle.tls.Signer;
import io.binnacle.tls.TestListener;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
@Timeout(120)
class CertificateAnnotationsTest {
  private static final String POLICY =
      """
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules: [{level: Metadata, resources: [{resources: [limitranges, podtemplates]}, {group: example.com}]}]
      """;

  private static final String WEBHOOK =
      """
      {"name": "%s.example.com", "clientConfig": %s, "failurePolicy": "%s",
       "sideEffects": "None", "admissionReviewVersions": ["v1"],
       "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"],
                  "resources": ["%s"]}]}
      """;

  private static final String ANNOTATION =
      "\"missing-san.invalid-cert.kubernetes.io/127.0.0.1\":\"relies on a legacy Common Name"
          + " field instead of the SAN extension for subject validation\"";

  @TempDir private Path folder;

  /// Mutating webhooks are called on the request's thread; validating ones, but for the first, each
  /// on its own.
  @Test
  void aWebhookWithoutAlternativeNamesIsNotedOnWhateverThreadItIsCalled() throws Exception {
    Path log = folder.resolve("audit.log");
    try (AuditedServer server = start();
        TestListener webhook = webhookWithoutAlternativeNames(folder)) {
      String nowhere = "{\"service\": {\"namespace\": \"default\", \"name\": \"none\"}}";
      String here = "{\"url\": \"https://127.0.0.1:" + webhook.port() + "/\"}";
      String configuration =
          "{\"metadata\": {\"name\": \"c\"}, \"webhooks\": [%s, %s]}"
              .formatted(
                  WEBHOOK.formatted("first", nowhere, "Ignore", "limitranges"),
                  WEBHOOK.formatted("second", here, "Fail", "limitranges"));
      assertThat(server.send("POST", configurations("validating"), configuration)).isEqualTo(201);
      awaitRefusal(server, "limitranges", "\"spec\": {\"limits\": []}");

      configuration =
          "{\"metadata\": {\"name\": \"c\"}, \"webhooks\": [%s]}"
              .formatted(WEBHOOK.formatted("only", here, "Fail", "podtemplates"));
      assertThat(server.send("POST", configurations("mutating"), configuration)).isEqualTo(201);
      awaitRefusal(
          server,
          "podtemplates",
          "\"template\": {\"spec\": {\"containers\": [{\"name\": \"c\", \"image\": \"i\"}]}}");

      assertThat(server.send("GET", "/metrics", "", "Authorization", "Bearer administrator").body())
          .contains("\napiserver_webhooks_x509_missing_san_total 2")
          .contains("\napiserver_webhooks_x509_insecure_sha1_total 0")
          .contains("\napiserver_kube_aggregator_x509_missing_san_total 0");
      while (Files.readAllLines(log).stream().filter(e -> e.contains("\"code\":500")).count() < 2) {
        Thread.sleep(5); // The last event is written after the response.
      }
    }
    assertThat(Files.readAllLines(log))
        .filteredOn(event -> event.contains("\"code\":500"))
        .hasSize(2)
        .allMatch(event -> event.contains(ANNOTATION));
  }

  @Test
  void aConversionWebhookIsOnlyCounted() throws Exception {
    String thing =
        """
        {"apiVersion": "example.com/v2", "kind": "Thing", "metadata": {"name": "a"}}""";
    try (AuditedServer server = start();
        TestListener webhook = webhookWithoutAlternativeNames(folder)) {
      String crd =
          """
          {"metadata": {"name": "things.example.com"}, "spec": {"group": "example.com",
           "scope": "Cluster", "names": {"plural": "things", "kind": "Thing"}, "versions": [
             {"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}},
             {"name": "v2", "served": true, "storage": false, "schema": {"openAPIV3Schema": {"type": "object"}}}],
           "conversion": {"strategy": "Webhook", "webhook": {"conversionReviewVersions": ["v1"],
             "clientConfig": {"url": "https://127.0.0.1:%d/"}}}}}
          """
              .formatted(webhook.port());
      String crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
      assertThat(server.send("POST", crds, crd)).isEqualTo(201);
      eventually(() -> server.send("POST", "/apis/example.com/v2/things", thing) == 500);

      assertCountedWithoutAnnotation(server, 500);
    }
  }

  @Test
  void aFailingTokenWebhookIsOnlyCounted(@TempDir Path issuer) throws Exception {
    new AuditedServer(issuer).close(); // Creates a CA.
    try (TestListener webhook = webhookWithoutAlternativeNames(issuer)) {
      Path kubeconfig =
          Files.writeString(
              folder.resolve("webhook.yaml"),
              """
              current-context: a
              contexts: [{name: a, context: {cluster: a}}]
              clusters: [{name: a, cluster: {server: "https://127.0.0.1:%d/"}}]
              """
                  .formatted(webhook.port()));
      try (AuditedServer server =
          start("--authentication-token-webhook-config-file=" + kubeconfig)) {
        server.send("GET", "/api/v1/limitranges", "", "Authorization", "Bearer other");

        assertCountedWithoutAnnotation(server, 401);
      }
    }
  }

  private void assertCountedWithoutAnnotation(AuditedServer server, int code) throws Exception {
    Path log = folder.resolve("audit.log");
    eventually(() -> Files.readString(log).contains("\"code\":" + code));
    assertThat(log).content().doesNotContain("invalid-cert");
    assertThat(server.get(AuditedServer.ADMIN, "/metrics").body())
        .containsPattern("\napiserver_webhooks_x509_missing_san_total [1-9]");
  }

  private AuditedServer start(String... flags) throws Exception {
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--audit-policy-file=" + Files.writeString(folder.resolve("policy.yaml"), POLICY));
    all.add("--audit-log-path=" + folder.resolve("audit.log"));
    return new AuditedServer(folder, all.toArray(String[]::new));
  }

  /// @param issuer the folder of the server whose CA signs the certificate
  private static TestListener webhookWithoutAlternativeNames(Path issuer) throws Exception {
    return new TestListener(
        Signer.of(issuer.resolve("data").resolve("pki"), "ca")
            .client("CN=127.0.0.1", Instant.now().minusSeconds(60))
            .getServerSocketFactory(),
        CertificateAnnotationsTest::shakeHands);
  }

  private static String configurations(String kind) {
    return "/apis/admissionregistration.k8s.io/v1/" + kind + "webhookconfigurations";
  }

  /// Waits until a configuration is in force.
  private static void awaitRefusal(AuditedServer server, String resource, String fields)
      throws Exception {
    String path = "/api/v1/namespaces/default/" + resource + "?dryRun=All";
    int status;
    do {
      status = server.send("POST", path, "{\"metadata\": {\"name\": \"a\"}, " + fields + "}");
    } while (status == 201);
    assertThat(status).isEqualTo(500);
  }

  private static void shakeHands(Socket client) throws IOException {
    client.getInputStream().read();
  }
}
