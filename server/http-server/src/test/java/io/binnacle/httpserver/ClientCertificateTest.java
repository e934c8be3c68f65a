package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.RequestNotes;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.tls.ClientCertificates;
import io.binnacle.tls.HandClock;
import io.binnacle.tls.Pki;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Certificates that are verified at each request and not in the handshake.
@Timeout(60)
class ClientCertificateTest {
  private static final Authenticator BY_CERTIFICATE =
      credentials ->
          credentials.verifiedChain().isEmpty()
              ? AuthenticationResult.noOpinion()
              : new AuthenticationResult.Authenticated(UserInfo.of("known"));
  private static final Authenticator BY_TOKEN =
      credentials ->
          credentials.bearerToken().isEmpty()
              ? AuthenticationResult.noOpinion()
              : new AuthenticationResult.Authenticated(UserInfo.of("bearer"));
  private static final Duration TWO_YEARS = Duration.ofDays(730);

  @TempDir Path directory;

  private final HandClock clock = new HandClock(Instant.now());
  private final Set<Long> sessions = new HashSet<>();
  private AuthenticationChain authentication;

  @BeforeEach
  void trust() throws Exception {
    Pki pki = Pki.open(directory.resolve("own"), List.of(), Clock.systemUTC());
    authentication =
        new AuthenticationChain(
            new ClientCertificates(() -> List.of(pki.clientCa()), clock, _ -> {}),
            List.of(BY_CERTIFICATE, BY_TOKEN),
            List.of("api"));
  }

  private ServedFixture serve() throws Exception {
    return new ServedFixture(directory.resolve("own"), 1 << 10, this::answer);
  }

  private Response answer(RawRequest request) {
    try {
      return ServedFixture.text(authentication.authenticate(request, new RequestNotes()).name());
    } catch (ApiException e) {
      byte[] message = e.status().message().getBytes(StandardCharsets.UTF_8);
      return new Response.Content(e.status().code(), "text/plain", message);
    }
  }

  @Test
  void rejectsExpiredCertificateOnOpenConnection() throws Exception {
    try (ServedFixture served = serve();
        Http2Socket client = new Http2Socket(served.socket(served.tls(true)))) {
      client.get(1, "/");
      assertThat(client.readData(1).text()).isEqualTo("known");
      clock.set(Instant.now().plus(TWO_YEARS));
      client.get(3, "/");
      assertThat(client.readData(3).text()).isEqualTo("Unauthorized");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void verifiesCertificateOfResumedSession(String protocol) throws Exception {
    try (ServedFixture served = serve()) {
      SSLContext client = served.tls(true);
      assertThat(ask(served, client, protocol, "")).endsWith("known");
      String upgrade = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n";
      assertThat(ask(served, client, protocol, upgrade)).endsWith("known");
      clock.set(Instant.now().plus(TWO_YEARS));
      assertThat(ask(served, client, protocol, ""))
          .startsWith("HTTP/1.1 401 ")
          .endsWith("Unauthorized");
      assertThat(ask(served, client, protocol, upgrade)).startsWith("HTTP/1.1 401 ");
      clock.set(Instant.now().minus(TWO_YEARS));
      assertThat(ask(served, client, protocol, "")).startsWith("HTTP/1.1 401 ");
      assertThat(sessions).as("when the session began").hasSize(1);
    }
  }

  /// On a connection of its own.
  private String ask(ServedFixture served, SSLContext client, String protocol, String headers)
      throws Exception {
    try (SSLSocket socket = served.socket(client)) {
      socket.setEnabledProtocols(new String[] {protocol});
      // What the server sends after the handshake, and what resumes it, comes with the answer.
      String close = headers.isEmpty() ? "Connection: close\r\n" : "";
      ServedFixture.send(
          socket, "GET / HTTP/1.1\r\nHost: localhost\r\n" + close + headers + "\r\n");
      sessions.add(socket.getSession().getCreationTime());
      String head = ServedFixture.through(socket.getInputStream(), "\r\n\r\n");
      String length = head.replaceAll("(?is).*content-length: (\\d+).*", "$1");
      return head
          + new String(
              socket.getInputStream().readNBytes(Integer.parseInt(length)),
              StandardCharsets.US_ASCII);
    }
  }

  /// It was a fatal alert of TLS, beside a good token too.
  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void rejectsCertificateOfOtherCaAfterHandshake(Version version) throws Exception {
    Path other = directory.resolve("other");
    Pki.open(other, List.of(), Clock.systemUTC());
    try (ServedFixture served = serve();
        HttpClient foreign = ServedFixture.client(version, served.tls(Optional.of(other)))) {
      HttpResponse<String> response =
          foreign.send(served.request("/").build(), BodyHandlers.ofString());
      assertThat(response.statusCode()).isEqualTo(401);
      assertThat(response.body()).isEqualTo("Unauthorized");
      HttpResponse<String> withToken =
          foreign.send(
              served.request("/").header("Authorization", "Bearer good").build(),
              BodyHandlers.ofString());
      assertThat(withToken.body()).as("a token beside it").isEqualTo("bearer");
    }
  }
}
