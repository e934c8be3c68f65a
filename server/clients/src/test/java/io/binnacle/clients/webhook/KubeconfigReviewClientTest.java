package io.binnacle.clients.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import io.binnacle.tls.TestServerTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeconfigReviewClientTest {
  private static final String REVIEW =
      "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":\"TokenReview\","
          + "\"status\":{\"authenticated\":true}}";
  private static final ObjectValue SENT =
      ObjectValue.of("apiVersion", Value.of("authentication.k8s.io/v1"))
          .with("kind", Value.of("TokenReview"));

  private final List<String> reported = new ArrayList<>();
  @TempDir private Path directory;

  private KubeconfigReviewClient open(String content) throws Exception {
    Path file = directory.resolve("webhook.kubeconfig");
    Files.writeString(file, content);
    return KubeconfigReviewClient.fromFile(
        file, (defect, host) -> reported.add(defect.id() + "/" + host), new SplittableRandom(1));
  }

  private static String kubeconfig(TestWebhook webhook) {
    return """
    apiVersion: v1
    kind: Config
    current-context: webhook
    contexts: [{name: webhook, context: {cluster: review, user: server}}]
    clusters: [{name: other, cluster: {server: "https://192.0.2.1"}},
      {name: review, cluster: {server: "https://%s/review", certificate-authority-data: %s}}]
    users: [{name: 127.0.0.1, user: {token: wrong}}, {name: server, user: {token: right}},
      {name: person, user: {exec: {command: login}}}]
    """
        .formatted(webhook.address(), webhook.clientConfig().text("caBundle").orElseThrow());
  }

  @Test
  void sendsTheReviewAsTheUserOfTheContext() throws Exception {
    try (TestWebhook webhook = TestWebhook.start(TestWebhook.answering(201, "", REVIEW))) {
      ObjectValue answer = open(kubeconfig(webhook)).review(SENT, Duration.ofSeconds(10));

      assertThat(answer.flag("status", "authenticated")).isTrue();
      assertThat(webhook.received.element().head())
          .startsWith("POST /review?timeout=")
          .containsIgnoringCase("Authorization: Bearer right");
    }
  }

  @Test
  void usesTheProxyOfTheClusterEvenForALoopbackAddress() throws Exception {
    try (TestWebhook webhook = TestWebhook.start(TestWebhook.answering(201, "", REVIEW));
        TestWebhook proxy = TestWebhook.startPlain(ProxiedCallsTest.tunnelTo(webhook))) {
      String proxyUrl = "proxy-url: 'http://" + proxy.address() + "', ";
      String content = kubeconfig(webhook).replace("certificate-", proxyUrl + "certificate-");

      assertThat(open(content).review(SENT, Duration.ofSeconds(30)).flag("status", "authenticated"))
          .isTrue();
      assertThat(proxy.received.element().head()).startsWith("CONNECT " + webhook.address());
    }
  }

  /// kube-apiserver sends credentials over TLS only.
  @Test
  void sendsNoCredentialsToAServerWithoutTls() throws Exception {
    try (TestWebhook webhook = TestWebhook.startPlain(TestWebhook.answering(201, "", REVIEW))) {
      for (String scheme : List.of("http://", "")) {
        ObjectValue answer =
            open("""
            current-context: webhook
            contexts: [{name: webhook, context: {cluster: review, user: server}}]
            clusters: [{name: review, cluster: {server: "%s%s"}}]
            users: [{name: server, user: {token: secret}}]
            """
                    .formatted(scheme, webhook.address()))
                .review(SENT, Duration.ofSeconds(10));

        assertThat(answer.flag("status", "authenticated")).isTrue();
        assertThat(webhook.received.remove().head())
            .startsWith("POST /?timeout=")
            .doesNotContainIgnoringCase("Authorization");
      }
    }
  }

  @Test
  void verifiesServerAsConfigured() throws Exception {
    try (TestWebhook webhook = TestWebhook.start(TestWebhook.answering(201, "", REVIEW))) {
      String trusted = kubeconfig(webhook);
      String unverified =
          trusted.replaceFirst(
              "certificate-authority-data: \\S+}}", "insecure-skip-tls-verify: true}}");
      String otherName =
          trusted.replace(
              "certificate-authority-data", "tls-server-name: other, certificate-authority-data");

      assertThat(
              open(unverified).review(SENT, Duration.ofSeconds(10)).flag("status", "authenticated"))
          .isTrue();
      assertThatThrownBy(() -> open(otherName).review(SENT, Duration.ofSeconds(10)))
          .isInstanceOf(CallFailure.class)
          .hasMessageContaining("other");
    }
  }

  @Test
  void retriesTemporaryFailures() throws Exception {
    int[] calls = {0};
    try (TestWebhook webhook =
        TestWebhook.start(
            (request, client) -> {
              calls[0]++;
              TestWebhook.write(client, calls[0] == 1 ? 500 : 200, "", REVIEW);
              return true;
            })) {
      open(kubeconfig(webhook)).review(SENT, Duration.ofSeconds(10));

      assertThat(webhook.received).hasSize(2);
    }
  }

  @Test
  void doesNotRetryRejectedRequests() throws Exception {
    try (TestWebhook webhook = TestWebhook.start(TestWebhook.answering(403, "", "no"))) {
      KubeconfigReviewClient client = open(kubeconfig(webhook));

      assertThatThrownBy(() -> client.review(SENT, Duration.ofSeconds(10)))
          .isInstanceOf(CallFailure.class)
          .extracting(failure -> ((CallFailure) failure).statusCode())
          .isEqualTo(403);
      assertThat(webhook.received).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                  | no current-context is set
          {current-context: a}                                                | there is no context "a"
          {current-context: a, contexts: [{name: a, context: {cluster: b}}]}  | there is no cluster "b"
          {current-context: a, contexts: [{name: a, context: {cluster: b, user: u}}], clusters: [{name: b, cluster: {}}]} | there is no user "u"
          {current-context: a, contexts: [{name: a, context: {cluster: b}}], clusters: [{name: b, cluster: {server: "ftp://x"}}]} | cluster "b": "ftp://x" is not an http or https URL
          {current-context: a, contexts: [{name: a, context: {cluster: b}}], clusters: [{name: b, cluster: {}}]} | cluster "b": has no server
          {current-context: a, contexts: [{name: a, context: {cluster: b}}], clusters: [{name: b, cluster: {server: "https://x", proxy-url: "ftp://y"}}]} | cluster "b": invalid proxy-url: the proxy scheme "ftp" is not supported; use http, https or socks5
          {current-context: a, contexts: [{name: a, context: {cluster: b}}], clusters: [{name: b, cluster: {server: "https://x", insecure-skip-tls-verify: true, certificate-authority-data: eA==}}]} | cluster "b": specifying a root certificates file with the insecure flag is not allowed
          """)
  void reportsInvalidKubeconfig(String content, String reason) {
    assertThatThrownBy(() -> open(content))
        .isInstanceOf(SpiException.class)
        .hasMessage(directory.resolve("webhook.kubeconfig") + ": " + reason);
  }

  @Test
  void aCertificateWithoutNamesIsReported() throws Exception {
    TestServerTls tls = TestServerTls.withDefects("127.0.0.1", "", "SHA256");
    try (TestWebhook webhook = TestWebhook.start(tls, TestWebhook.answering(200, "", REVIEW))) {
      KubeconfigReviewClient client = open(kubeconfig(webhook));
      assertThatThrownBy(() -> client.review(SENT, Duration.ofSeconds(30)))
          .hasMessageEndingWith("use SANs instead");
    }
    assertThat(reported).containsExactly("missing-san/127.0.0.1");
  }
}
