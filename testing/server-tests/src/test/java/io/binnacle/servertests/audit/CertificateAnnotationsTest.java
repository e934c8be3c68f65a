package io.binnacle.servertests.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.tls.Signer;
import io.binnacle.tls.TestListener;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class CertificateAnnotationsTest {
  private static final String POLICY =
      """
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules: [{level: Metadata, resources: [{resources: [limitranges, podtemplates]}]}]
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
    Path policy = Files.writeString(folder.resolve("policy.yaml"), POLICY);
    try (AuditedServer server =
            new AuditedServer(folder, "--audit-policy-file=" + policy, "--audit-log-path=" + log);
        TestListener webhook =
            new TestListener(
                Signer.of(folder.resolve("data").resolve("pki"), "ca")
                    .client("CN=127.0.0.1", Instant.now().minusSeconds(60))
                    .getServerSocketFactory(),
                CertificateAnnotationsTest::shakeHands)) {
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
    var _ = client.getInputStream().read();
  }
}
