package io.binnacle.servertests.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apis.token.TokenSettings;
import io.binnacle.files.PemFile;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.CertificateOptions;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.TestServerOptions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.Pki;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One server with all authenticators for requests that are not by OpenID Connect.
class AuthenticatorsTest {
  @TempDir private static Path directory;
  private static final Queue<ObjectValue> REVIEWS = new ConcurrentLinkedQueue<>();
  private static PluginRegistry plugins;
  private static TestServer webhook;
  private static BinnacleServer server;

  @BeforeAll
  static void start() throws Exception {
    webhook = TestServer.start(directory.resolve("webhook"), AuthenticatorsTest::review);
    Files.writeString(
        directory.resolve("webhook.kubeconfig"),
        """
        current-context: c
        contexts: [{name: c, context: {cluster: c}}]
        clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: %s}}]
        """
            .formatted(
                webhook.url(),
                Base64.getEncoder()
                    .encodeToString(webhook.authority().getBytes(StandardCharsets.US_ASCII))));
    Files.writeString(directory.resolve("passwords.csv"), "s3cret,ann,7,devs\n");
    Files.writeString(
        directory.resolve("authentication.yaml"),
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: AuthenticationConfiguration
        anonymous: {enabled: true, conditions: [{path: /livez}]}
        """);
    Pki.open(directory.resolve("proxy"), List.of("127.0.0.1"), Clock.systemUTC());
    plugins =
        PluginRegistry.load(
            AuthenticatorsTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE);
    server =
        BinnacleServer.start(
            TestServerOptions.of(
                directory.resolve("data"),
                new TokenSettings(List.of("https://here"), List.of("https://here"), 0),
                CertificateOptions.none(),
                ExtensionChoice.of(ExtensionPoint.STORAGE, "memory", "test"),
                List.of(
                    authenticator(
                        "request-header",
                        "{client-ca-file: proxy/ca.crt, username-headers: [X-User],"
                            + " group-headers: [X-Group], extra-headers-prefix: [X-Extra-]}"),
                    authenticator("client-certificate", "{}"),
                    authenticator("password-file", "{file: passwords.csv}"),
                    authenticator("bootstrap-token", "{}"),
                    authenticator("token-webhook", "{config-file: webhook.kubeconfig}"),
                    authenticator("anonymous", "{config-file: authentication.yaml}")),
                List.of(ExtensionChoice.of(ExtensionPoint.AUTHORIZATION, "always-allow", "test")),
                List.of(),
                ControllerOptions.none()),
            plugins);
  }

  private static ExtensionChoice authenticator(String name, String section) throws Exception {
    ObjectValue values = (ObjectValue) YamlReader.parse(section).value();
    for (String key : values.names()) {
      if (key.endsWith("file")) {
        String file = values.text(key).orElseThrow();
        values = values.with(key, Value.of(directory.resolve(file).toString()));
      }
    }
    return new ExtensionChoice(name, values, "authentication." + name, "test");
  }

  private static String review(RawRequest request) {
    ObjectValue review = JsonReader.readStored(request.body().read());
    REVIEWS.add(review);
    return review.text("spec", "token").orElse("").equals("known")
        ? "{\"apiVersion\": \"authentication.k8s.io/v1beta1\", \"kind\": \"TokenReview\","
            + " \"status\": {\"authenticated\": true,"
            + " \"user\": {\"username\": \"webber\", \"groups\": [\"web\"]}}}"
        : "{\"apiVersion\": \"authentication.k8s.io/v1beta1\", \"kind\": \"TokenReview\","
            + " \"status\": {}}";
  }

  @AfterAll
  static void stop() {
    server.close();
    plugins.close();
    webhook.close();
  }

  private static Response send(
      String method,
      String path,
      String body,
      Map<String, String> headers,
      List<X509Certificate> certificates) {
    Map<String, List<String>> all =
        new HashMap<>(Map.of("content-type", List.of("application/json")));
    headers.forEach((name, value) -> all.put(name, List.of(value)));
    return server.handle(
        new RawRequest(
            method,
            path,
            Query.none(),
            new Headers(all),
            body.isEmpty() ? RequestBody.none() : () -> body.getBytes(StandardCharsets.UTF_8),
            InetAddress.getLoopbackAddress(),
            certificates));
  }

  /// Returns `name groups` of the user that a request has; the status if it is refused.
  private static String whoami(Map<String, String> headers, List<X509Certificate> certificates) {
    Response response =
        send(
            "POST",
            "/apis/authentication.k8s.io/v1/selfsubjectreviews",
            "{\"apiVersion\": \"authentication.k8s.io/v1\", \"kind\": \"SelfSubjectReview\"}",
            headers,
            certificates);
    StringBuilder text = new StringBuilder();
    if (response instanceof Response.Content content) {
      text.append(new String(content.body().toArray(), StandardCharsets.UTF_8));
    }
    if (response.status() != 201) {
      assertThat(text).contains("\"message\":\"Unauthorized\"");
      return String.valueOf(response.status());
    }
    ObjectValue user =
        JsonReader.readStored(text.toString().getBytes(StandardCharsets.UTF_8))
            .object("status", "userInfo")
            .orElseThrow();
    return user.text("username").orElse("") + " " + user.items("groups").size();
  }

  private static List<X509Certificate> certificate(String file) throws Exception {
    return List.of(PemFile.read(directory.resolve(file)).certificates().getFirst());
  }

  @Test
  void onlyAFrontProxyCanNameTheUser() throws Exception {
    Map<String, String> headers =
        Map.of("x-user", "jane", "x-group", "devs", "x-remote-user", "root");

    assertThat(whoami(headers, certificate("proxy/admin.crt"))).isEqualTo("jane 2");
    assertThat(whoami(headers, certificate("data/pki/admin.crt"))).isEqualTo("kubernetes-admin 2");
    assertThat(whoami(headers, List.of())).isEqualTo("401");
    assertThat(whoami(Map.of(), certificate("proxy/admin.crt"))).isEqualTo("401");
  }

  @Test
  void usersHavePasswords() {
    assertThat(whoami(Map.of("authorization", "Basic " + base64("ann:s3cret")), List.of()))
        .isEqualTo("ann 2");
    assertThat(whoami(Map.of("authorization", "Basic " + base64("ann:secret")), List.of()))
        .isEqualTo("401");
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void theWebhookIsCalledOncePerToken() {
    // Other tests show other tokens.
    REVIEWS.clear();
    for (int i = 0; i < 2; i++) {
      assertThat(whoami(Map.of("authorization", "Bearer known"), List.of())).isEqualTo("webber 2");
      assertThat(whoami(Map.of("authorization", "Bearer unknown"), List.of())).isEqualTo("401");
    }
    assertThat(REVIEWS)
        .extracting(review -> review.text("spec", "token").orElse(""))
        .containsExactly("known", "unknown");
    assertThat(REVIEWS.element().items("spec", "audiences")).hasSize(1);
  }

  @Test
  void nodesHaveBootstrapTokens() throws Exception {
    Response created =
        send(
            "POST",
            "/api/v1/namespaces/kube-system/secrets",
            """
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "bootstrap-token-abcdef"},
             "type": "bootstrap.kubernetes.io/token", "stringData": {
              "token-id": "abcdef", "token-secret": "0123456789abcdef",
              "usage-bootstrap-authentication": "true"}}
            """,
            Map.of(),
            certificate("data/pki/admin.crt"));
    assertThat(created.status()).isEqualTo(201);

    assertThat(whoami(Map.of("authorization", "Bearer abcdef.0123456789abcdef"), List.of()))
        .isEqualTo("system:bootstrap:abcdef 2");
  }

  @Test
  void anonymousRequestsReachSomePaths() {
    assertThat(send("GET", "/livez", "", Map.of(), List.of()).status()).isEqualTo(200);
    assertThat(send("GET", "/version", "", Map.of(), List.of()).status()).isEqualTo(401);
    assertThat(send("GET", "/livez", "", Map.of("authorization", "Bearer x"), List.of()).status())
        .isEqualTo(401);
  }
}
