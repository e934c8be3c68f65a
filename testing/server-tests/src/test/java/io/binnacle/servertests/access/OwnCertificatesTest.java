package io.binnacle.servertests.access;

import static io.binnacle.servertests.access.RunningServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.files.PemFile;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.server.options.CertificateOptions;
import io.binnacle.server.options.CertificateOptions.KeyPairPaths;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import io.binnacle.tls.ClientTls;
import io.binnacle.tls.Pki;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A server with certificates and keys that an administrator provides, and replaces while it runs.
@Tag(Tier.FULL)
@Timeout(400)
class OwnCertificatesTest {
  private static final Duration DEADLINE = Duration.ofMinutes(2);

  @TempDir Path data;
  @TempDir Path files;

  private Path key(String name, String algorithm, int size) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(size);
    KeyPair pair = generator.generateKeyPair();
    pem(name + ".pub", "PUBLIC KEY", pair.getPublic().getEncoded());
    return pem(name + ".key", "PRIVATE KEY", pair.getPrivate().getEncoded());
  }

  private Path pem(String file, String type, byte[] der) throws Exception {
    return Files.writeString(
        files.resolve(file),
        "-----BEGIN %s-----\n%s\n-----END %s-----\n"
            .formatted(type, Base64.getMimeEncoder().encodeToString(der), type));
  }

  /// Replaces a file as tools do that write certificates.
  private void replace(Path file, Path by) throws Exception {
    Path copy = Files.copy(by, files.resolve("copy"), StandardCopyOption.REPLACE_EXISTING);
    Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + DEADLINE.toNanos();
    while (!condition.call()) {
      assertThat(System.nanoTime()).as("the deadline").isLessThan(end);
      Thread.sleep(100);
    }
  }

  private static String algorithm(String token) {
    byte[] header = Base64.getUrlDecoder().decode(token.split("\\.", -1)[0]);
    return json(new String(header, StandardCharsets.UTF_8)).text("alg").orElseThrow();
  }

  /// Asks with the administrator's certificate of another authority.
  private static int askAs(RunningServer server, Path pki) throws Exception {
    return server
        .handle(
            new RawRequest(
                "GET",
                "/api/v1/secrets",
                Query.none(),
                new Headers(Map.of()),
                () -> new byte[0],
                InetAddress.getLoopbackAddress(),
                PemFile.read(pki.resolve("admin.crt")).certificates()))
        .status();
  }

  /// Whether the server identifies itself by a certificate of this authority as `localhost`.
  private static boolean isKnownTo(Path pki, RunningServer server) throws Exception {
    String authority = Files.readString(pki.resolve("ca.crt"));
    URI address = URI.create("https://localhost:" + server.address().getPort() + "/version");
    try (HttpClient client =
        HttpClient.newBuilder()
            .sslContext(ClientTls.context(Optional.of(authority), Optional.empty()))
            .build()) {
      client.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.discarding());
      return true;
    } catch (SSLException e) {
      return false;
    }
  }

  @Test
  void everythingIsReplacedWhileTheServerRuns() throws Exception {
    Path first = files.resolve("first");
    Path second = files.resolve("second");
    Pki.open(first, List.of(), Clock.systemUTC());
    Pki.open(second, List.of(), Clock.systemUTC());
    Path signing = key("signing", "RSA", 2048);
    Path accepted = Files.copy(files.resolve("signing.pub"), files.resolve("accepted.pub"));
    Path added = key("added", "EC", 384);
    Path authorities = Files.copy(first.resolve("ca.crt"), files.resolve("clients.crt"));
    Path serving = files.resolve("serving.crt");
    Path servingKey = files.resolve("serving.key");
    Files.copy(first.resolve("apiserver.crt"), serving);
    Files.copy(first.resolve("apiserver.key"), servingKey);
    CertificateOptions options =
        new CertificateOptions(
            Optional.of(authorities),
            Optional.empty(),
            List.of(
                new CertificateOptions.NamedCertificate(
                    new KeyPairPaths(serving, servingKey), List.of("localhost"))),
            Optional.of(signing),
            List.of(accepted));
    try (RunningServer server = new RunningServer(data, options)) {
      String old = server.requestToken("{}");
      assertThat(algorithm(old)).isEqualTo("RS256");
      assertThat(askAs(server, first)).isEqualTo(200);
      assertThat(askAs(server, second)).isEqualTo(401);
      assertThat(isKnownTo(first, server)).isTrue();

      replace(signing, added);
      replace(authorities, second.resolve("ca.crt"));
      replace(servingKey, second.resolve("apiserver.key"));
      replace(serving, second.resolve("apiserver.crt"));
      await(() -> algorithm(server.requestToken("{}")).equals("ES384"));
      await(() -> askAs(server, first) == 401 && isKnownTo(second, server));
      assertThat(askAs(server, second)).isEqualTo(200);
      assertThat(server.show(old).statusCode()).as("the old key is still accepted").isEqualTo(200);
      ObjectValue keys = json(server.get(server.administrator(), "/openid/v1/jwks").body());
      assertThat(keys.items("keys"))
          .extracting(key -> ((ObjectValue) key).text("alg").orElseThrow())
          .containsExactly("RS256", "ES384");

      replace(accepted, files.resolve("added.pub"));
      await(() -> server.show(old).statusCode() == 401);
      assertThat(server.show(server.requestToken("{}")).statusCode()).isEqualTo(200);
    }
  }
}
