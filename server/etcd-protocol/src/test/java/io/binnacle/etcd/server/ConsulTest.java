package io.binnacle.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.binnacle.spi.SpiException;
import io.binnacle.testing.Tier;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tier.FULL)
class ConsulTest {
  private final TestCluster cluster = new TestCluster();
  private final HttpClient http =
      HttpClient.newBuilder().sslContext(TestCluster.CERTIFICATES.tls("CN=alice")).build();
  private TestClient etcd;
  private int port;

  @BeforeEach
  void start() throws Exception {
    EtcdServer server = cluster.startServer(cluster.store());
    etcd = cluster.connect(server, TestCluster.ROOT);
    port = server.consulAddress().orElseThrow().getPort();
    Stream.of("a/x", "a/y/1", "a/y/2", "/s\"").forEach(key -> etcd.put(key, "v"));
  }

  @AfterEach
  void stop() {
    http.shutdownNow();
    cluster.close();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/v1/kv/" + path))
        .timeout(TestClient.PATIENCE);
  }

  /// Returns the status, the index and the body.
  private CompletableFuture<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .thenApply(
            response ->
                response.statusCode()
                    + " "
                    + response.headers().firstValue("X-Consul-Index").orElse("-")
                    + " "
                    + response.body());
  }

  private String get(String path) {
    return send(request(path)).join();
  }

  @Test
  void keysAreReadAsFromConsul() {
    String entry =
        "[{\"LockIndex\":0,\"Key\":\"a/x\",\"Flags\":0,\"Value\":\"dg==\",\"CreateIndex\":2,\"ModifyIndex\":2}]";
    Map.of(
            "a/x", "200 2 " + entry,
            "a/x?recurse&stale", "200 5 " + entry,
            "/s%22?raw", "200 5 v",
            "a/?keys&separator=/", "200 5 [\"a/x\",\"a/y/\"]",
            "/?keys", "200 5 [\"/s\\\"\"]",
            "missing", "404 5 ",
            "", "400 - Missing key name",
            "a/x?index=x", "400 - Invalid index",
            "a/x?wait=5", "400 - Invalid wait time")
        .forEach((path, expected) -> assertThat(get(path)).as(path).isEqualTo(expected));
    assertThat(send(request("a/x").DELETE()).join()).startsWith("405");
  }

  @ParameterizedTest
  @CsvSource({
    "b/, b/",
    "b//c, b//c",
    "b/../c, b/../c",
    "b/./c, b/./c",
    "b;c=d, b;c=d",
    "b+c, b+c",
    "b/c, b%2Fc",
    "%61, %2561",
    "'b\nc', b%0Ac",
    "b\\c, b%5Cc",
    "ä, %C3%A4",
    "*, *",
    "'b\0c', b%00c",
    "../../../c, ../../../c",
    "../../../c, ..%2F..%2F..%2Fc"
  })
  void readsKeyWithoutNormalizingPath(String key, String path) {
    long revision = etcd.put(key, "found");
    assertThat(get(path + "?raw")).isEqualTo("200 " + revision + " found");
  }

  @Test
  void readsLongKeysAndKeysThatAreNotUtf8() {
    long revision = etcd.put("k".repeat(4_000), "long");
    assertThat(get("%6B".repeat(4_000) + "?raw")).isEqualTo("200 " + revision + " long");
    revision = etcd.put(Requests.put("", "bytes").setKey(ByteString.fromHex("ffc3")));
    assertThat(get("%FF%C3?raw")).isEqualTo("200 " + revision + " bytes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"HEAD", "PUT", "OPTIONS", "PURGE"})
  void rejectsMethodsOtherThanGet(String method) {
    assertThat(send(request("a/x").method(method, BodyPublishers.noBody())).join())
        .startsWith("405");
  }

  @Test
  void reportsPortThatIsInUse() {
    assertThatThrownBy(() -> cluster.startServer(cluster.store(), port))
        .isInstanceOf(SpiException.class)
        .hasMessageStartingWith(
            "--consul-port: cannot listen on localhost:" + port + ": Address already in use");
  }

  @Test
  void aQueryEndsWhenItsClientLeaves() throws Exception {
    try (Socket socket =
        TestCluster.CERTIFICATES
            .tls("CN=alice")
            .getSocketFactory()
            .createSocket("127.0.0.1", port)) {
      socket.setSoTimeout((int) TestClient.PATIENCE.toMillis());
      socket
          .getOutputStream()
          .write(
              "GET /v1/kv/a/x?index=5&wait=10m HTTP/1.1\r\nHost: x\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      socket.shutdownOutput();
      assertThatNoException().isThrownBy(socket.getInputStream()::readAllBytes);
    }
  }

  @Test
  void rejectsTooManyHeaders() {
    HttpRequest.Builder request = request("a/x");
    IntStream.range(0, 200).forEach(i -> request.header("X-" + i, "v"));
    assertThat(send(request).join()).startsWith("431");
  }

  @Test
  void rejectsClientWithoutCertificate() {
    try (HttpClient anonymous =
        HttpClient.newBuilder().sslContext(TestCluster.CERTIFICATES.tls("")).build()) {
      assertThatIOException()
          .isThrownBy(
              () -> anonymous.send(request("a/x").build(), HttpResponse.BodyHandlers.discarding()));
    }
  }

  @Test
  void consulWatchFindsAnAgentButNoOtherApi() {
    URI api = URI.create("https://127.0.0.1:" + port + "/v1/");
    assertThat(send(request("").uri(api.resolve("agent/self"))).join())
        .isEqualTo("200 - {\"Config\":{\"NodeName\":\"binnacle\"}}");
    assertThat(send(request("").uri(api.resolve("agent/members"))).join()).startsWith("404");
  }

  @Test
  void aQueryWaitsUntilItsOwnKeysChange() {
    var key = send(request("a/x?raw&index=2"));
    var prefix = send(request("a/y/?keys&index=5"));
    var missing = send(request("a/z?raw&index=5"));
    etcd.put("other", "v");
    assertThat(get("a/x?raw&index=2&wait=0.05s")).isEqualTo("200 2 v");
    assertThat(get("a/?keys&separator=/&index=5&wait=50ms")).startsWith("200 5 ");

    long changed = etcd.put("a/x", "new");
    assertThat(key.join()).isEqualTo("200 " + changed + " new");
    long created = etcd.put("a/z", "there");
    assertThat(missing.join()).isEqualTo("200 " + created + " there");
    long deleted = etcd.deletePrefix("a/y/1").getHeader().getRevision();
    assertThat(prefix.join()).isEqualTo("200 " + deleted + " [\"a/y/2\"]");
  }

  @Test
  void usersAreThoseOfTheEtcdEndpoint() {
    AuthTest.enableWithAlice(etcd);
    Function<String, String> basic =
        user ->
            "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));

    assertThat(get("a/x?raw")).isEqualTo("200 2 v");
    assertThat(get("?recurse")).startsWith("403");
    assertThat(send(request("a/x?raw").header("Authorization", basic.apply("alice:secret"))).join())
        .isEqualTo("200 2 v");
    assertThat(send(request("a/x").header("Authorization", basic.apply("alice:wrong"))).join())
        .startsWith("403");
    assertThat(send(request("a/x").header("X-Consul-Token", "forged")).join()).startsWith("403");
  }
}
