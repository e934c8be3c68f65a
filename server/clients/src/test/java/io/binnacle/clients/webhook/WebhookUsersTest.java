package io.binnacle.clients.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.clients.http.CertificateObserver;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.Pki;
import io.binnacle.tls.ServingCertificates;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookUsersTest {
  private static final String USERS =
      """
      current-context: here
      contexts:
      - {name: here, context: {user: usual}}
      users:
      - {name: 'a.example.com:8443', user: {token: exact}}
      - {name: '*.example.com:8443', user: {token: domain and port}}
      - {name: b.example.com, user: {token: host}}
      - {name: '*.team.svc', user: {token: services}}
      - {name: usual, user: {token: usual}}
      """;

  @TempDir private Path directory;

  private WebhookUsers read(String kubeconfig) throws Exception {
    return WebhookUsers.read(Files.writeString(directory.resolve("kubeconfig"), kubeconfig));
  }

  private static String credentials(WebhookUser user) throws Exception {
    return user.header().map(Header::value).orElse("");
  }

  @ParameterizedTest
  @CsvSource({
    "a.example.com:8443, Bearer exact",
    "c.example.com:8443, Bearer domain and port",
    "d.c.example.com:8443, Bearer domain and port",
    "b.example.com:443, Bearer host",
    "b.example.com:444, Bearer usual",
    "hooks.team.svc:443, Bearer services",
    "hooks.other.svc:443, Bearer usual"
  })
  void aUserIsFoundAsKubeApiserverFindsIt(String target, String expected) throws Exception {
    assertThat(credentials(read(USERS).find(target))).isEqualTo(expected);
  }

  @Test
  void theUserForAnyWebhookComesBeforeThatOfTheContext() throws Exception {
    assertThat(credentials(read(USERS + "- {name: '*', user: {token: any}}").find("x:1")))
        .isEqualTo("Bearer any");
    assertThat(credentials(WebhookUsers.none().find("x:1"))).isEmpty();
  }

  @Test
  void tokensInFilesMayChangeAndPasswordsAreBasic() throws Exception {
    Path token = Files.writeString(directory.resolve("token"), "one\n");
    WebhookUsers users =
        read(
            "users: [{name: f, user: {token: stale, tokenFile: token}}, {name: b, user: {username: u,"
                + " password: p}}]");
    assertThat(credentials(users.find("f"))).isEqualTo("Bearer one");
    Files.writeString(token, "two");
    assertThat(credentials(users.find("f"))).isEqualTo("Bearer two");
    assertThat(credentials(users.find("b"))).isEqualTo("Basic dTpw");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{exec: {command: x}}          | user \"u\": exec is not supported for webhooks",
        "{token: t, username: ann}     | user \"u\": it has both a token and a username or"
            + " password; only one is allowed",
        "{client-certificate-data: aa} | user \"u\": client-certificate is set without client-key",
        "{client-certificate: none}    | none cannot be read: there is no such file or directory"
      })
  void reportsInvalidCredentialsAtStartup(String user, String error) {
    assertThatThrownBy(() -> read("users: [{name: u, user: " + user + "}]"))
        .hasMessageStartingWith(directory.resolve("kubeconfig") + ": ")
        .hasMessageEndingWith(error);
  }

  @Test
  void aWebhookGetsTheCredentialsOfItsUser() throws Exception {
    Path kubeconfig = directory.resolve("admin.kubeconfig");
    Pki pki = Pki.open(directory.resolve("pki"), List.of("127.0.0.1"), Clock.systemUTC());
    pki.writeAdminKubeconfig(kubeconfig, "https://127.0.0.1:1", Optional.empty());
    HttpSettings settings =
        new HttpSettings(
            "127.0.0.1",
            0,
            ServingCertificates.of(pki.readServing()),
            () -> List.of(pki.clientCa()),
            HttpSettings.LARGEST_BODY,
            HttpTimeouts.defaults());
    try (HttpServer server = HttpServer.start(settings, WebhookUsersTest::tellWhoAsks)) {
      String url = "https://127.0.0.1:" + server.address().getPort() + "/";
      byte[] ca = pki.clientCaPem().getBytes(StandardCharsets.US_ASCII);
      ObjectValue clientConfig =
          ObjectValue.of("url", Value.of(url))
              .with("caBundle", Value.of(Base64.getEncoder().encodeToString(ca)));
      assertThat(whoCalls(WebhookUsers.read(kubeconfig), clientConfig))
          .startsWith("CN=kubernetes-admin");
      assertThat(whoCalls(read("users: [{name: '*', user: {token: secret}}]"), clientConfig))
          .isEqualTo("Bearer secret");
    }
  }

  private static Response tellWhoAsks(RawRequest request) {
    String who =
        request.clientCertificates().isEmpty()
            ? request.headers().first("authorization").orElse("nobody")
            : request.clientCertificates().getFirst().getSubjectX500Principal().getName();
    return new Response.Content(
        200, "application/json", JsonWriter.write(ObjectValue.of("who", Value.of(who))));
  }

  private static String whoCalls(WebhookUsers users, ObjectValue clientConfig) throws Exception {
    WebhookClient client =
        new WebhookClient(
            (_, _, _) -> {
              throw new WebhookException("no service is asked for");
            },
            users,
            CertificateObserver.NONE);
    return client
        .call(clientConfig, ObjectValue.empty(), Deadline.after(Duration.ofSeconds(20)))
        .text("who")
        .orElseThrow();
  }
}
