package io.binnacle.etcd.server;

import static io.binnacle.etcd.server.JsonClient.base64;
import static io.binnacle.etcd.server.JsonClient.parse;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.json.GatewaySchema;
import io.binnacle.etcd.keyspace.ObjectAccess;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The JSON gateway and the insecure port alongside Kubernetes objects. `RecordedGatewayTest`
/// covers what they have in common with etcd.
@Tag(Tier.FULL)
@Timeout(120)
class GatewayTest {
  private static final String SECRET = "/registry/secrets/default/a";
  private static final String ALL_KEYS = "{\"key\":\"AA==\",\"range_end\":\"AA==\"}";
  private static final String KEY_A = "{\"key\":\"YQ==\"}";
  private static final String WATCH_A = "{\"create_request\":" + KEY_A + "}";
  private static final SSLContext OPERATOR =
      TestCluster.CERTIFICATES.tls("O=" + ObjectAccess.STORED_ORGANIZATION + ",CN=root");

  private final TestCluster cluster = new TestCluster();
  private EtcdServer server;
  private URI insecureUrl;
  private JsonClient anonymous;

  @BeforeEach
  void start() throws Exception {
    cluster.objects = Optional.of(stored -> stored);
    server = cluster.startServer(cluster.store());
    insecureUrl = server.insecureUrl().orElseThrow();
    anonymous = JsonClient.insecure(insecureUrl);
    cluster.store().commit(Commit.create(Bytes.utf8(SECRET), Bytes.utf8("secret")));
  }

  @AfterEach
  void stop() {
    anonymous.close();
    cluster.close();
  }

  private static List<String> keys(JsonClient client) throws Exception {
    HttpResponse<String> response = client.post("/v3/kv/range", ALL_KEYS);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return parse(response.body()).objects("kvs").stream()
        .map(kv -> new String(Base64.getDecoder().decode(kv.text("key").orElseThrow()), UTF_8))
        .toList();
  }

  private Socket connect(String request) throws IOException {
    Socket socket = new Socket(insecureUrl.getHost(), insecureUrl.getPort());
    socket.setSoTimeout((int) TestClient.PATIENCE.toMillis());
    socket.getOutputStream().write(request.getBytes(UTF_8));
    return socket;
  }

  /// Returns all that the server sends until it closes the connection.
  private String exchange(String request) throws IOException {
    try (Socket socket = connect(request)) {
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String post(String path, String headers, String body) {
    return "POST %s HTTP/1.1\r\n%sContent-Length: %d\r\n\r\n%s"
        .formatted(path, headers, body.length(), body);
  }

  private static String chunk(String text) {
    return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
  }

  @ParameterizedTest
  @EnumSource
  void theCertificateDecidesAsForGrpc(HttpClient.Version version) throws Exception {
    try (JsonClient operator = JsonClient.of(server, OPERATOR, version);
        JsonClient root = JsonClient.of(server, TestCluster.ROOT, version);
        JsonClient nobody = JsonClient.of(server, TestCluster.CERTIFICATES.tls(""), version)) {
      assertThat(keys(operator)).containsExactly(SECRET);
      assertThat(keys(root)).isEmpty();
      assertThat(root.post("/v3/maintenance/snapshot", "").statusCode()).isEqualTo(403);
      assertThat(operator.post("/v3/maintenance/snapshot", "").body().lines())
          .isNotEmpty()
          .allMatch(line -> line.startsWith("{\"result\":") && line.contains("\"blob\":"));
      assertThatThrownBy(() -> nobody.post("/v3/kv/range", KEY_A)).isInstanceOf(IOException.class);

      root.post("/v3/auth/user/add", "{\"name\":\"root\",\"options\":{\"no_password\":true}}");
      root.post("/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
      root.post("/v3/auth/enable", "");
      assertThat(root.post("/v3/kv/put", KEY_A).statusCode()).isEqualTo(200);
      assertThat(anonymous.post("/v3/kv/put", KEY_A).body()).contains(EtcdError.USER_EMPTY.text());
    }
  }

  @Test
  void theInsecurePortCannotReachObjects() throws Exception {
    assertThat(insecureUrl).hasHost("127.0.0.1");
    String secret = "{\"key\":\"" + base64(SECRET) + "\"}";
    for (String path :
        List.of(
            "kv/range",
            "kv/put",
            "kv/deleterange",
            "maintenance/snapshot",
            "maintenance/defragment",
            "maintenance/transfer-leadership",
            "cluster/member/remove",
            "cluster/member/promote")) {
      assertThat(anonymous.post("/v3/" + path, secret).statusCode()).as(path).isEqualTo(403);
    }
    assertThat(anonymous.post("/v3/kv/txn", "{\"compare\":[" + secret + "]}").statusCode())
        .isEqualTo(403);
    assertThat(anonymous.post("/v3/kv/deleterange", ALL_KEYS).body()).doesNotContain("deleted");
    assertThat(keys(anonymous)).isEmpty();
    try (TestClient grpc = TestClient.insecure(insecureUrl)) {
      grpc.transaction(Requests.all(Requests.put("/a", "1")));
      assertThat(grpc.list("")).containsExactly("/a=1");
      assertThatThrownBy(() -> grpc.list("/registry/")).hasMessageContaining("permission denied");
    }
    assertThat(cluster.connect(server, OPERATOR).list("/registry/"))
        .containsExactly(SECRET + "=secret");
  }

  @Test
  void theInsecurePortCannotReachObjectsIndirectly() throws Exception {
    long lease = cluster.store().leases().grant(Duration.ofHours(1)).id();
    assertThat(anonymous.post("/v3/lease/revoke", "{\"ID\":" + lease + "}").statusCode())
        .isEqualTo(404);
    assertThat(anonymous.post("/v3/lease/leases", "").body()).doesNotContain("leases");
    String name = "{\"name\":\"" + base64("/registry/secrets") + "\"}";
    assertThat(anonymous.post("/v3/election/leader", name).statusCode()).isEqualTo(403);

    anonymous.post("/v3/kv/put", KEY_A);
    String readAll = "{\"success\":[{\"request_range\":" + ALL_KEYS + "}]}";
    assertThat(anonymous.post("/v3/kv/txn", readAll).body()).contains("\"count\":\"1\"");
    String watches =
        """
        {"create_request":{"key":"%s"}}
        {"create_request":{"key":"AA==","range_end":"AA==","start_revision":1}}
        """
            .formatted(base64(SECRET));
    var watch = anonymous.request("POST", "/v3/watch", watches);
    try (Stream<String> lines = anonymous.send(watch, HttpResponse.BodyHandlers.ofLines()).body()) {
      assertThat(lines.limit(3).toList())
          .satisfiesExactly(
              line -> assertThat(line).contains("permission denied"),
              line -> assertThat(line).contains("\"created\":true"),
              line -> assertThat(line).containsOnlyOnce("\"key\"").contains("\"key\":\"YQ==\""));
    }

    String newest = "{\"revision\":" + cluster.store().revision(Consistency.LOCAL) + "}";
    assertThat(anonymous.post("/v3/kv/compaction", newest).statusCode()).isEqualTo(200);
    assertThat(cluster.store().maintenance().compactedRevision()).isZero();
  }

  /// Anyone on the insecure port can become etcd's root user while authentication is disabled.
  @Test
  void aRootTokenGivesNoAccessToObjects() throws Exception {
    String root = "{\"name\":\"root\",\"password\":\"secret\"}";
    anonymous.post("/v3/auth/user/add", root);
    anonymous.post("/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
    anonymous.post("/v3/auth/enable", "");
    String token =
        parse(anonymous.post("/v3/auth/authenticate", root).body()).text("token").orElseThrow();
    String headers = "Authorization: " + token + "\r\nConnection: close\r\n";

    assertThat(exchange(post("/v3/kv/range", headers, ALL_KEYS)))
        .startsWith("HTTP/1.1 200")
        .doesNotContain("kvs");
    assertThat(exchange(post("/v3/maintenance/snapshot", headers, ""))).startsWith("HTTP/1.1 403");
  }

  @Test
  void everyPathOfTheSchemaHasAMethod() throws Exception {
    for (GatewaySchema.Route route : GatewaySchema.routes()) {
      assertThat(anonymous.post(route.path(), "[]").statusCode()).as(route.path()).isEqualTo(400);
    }
  }

  @Test
  void theMemberListHasTheUrlOfThePortThatWasUsed() throws Exception {
    try (JsonClient root = JsonClient.of(server, TestCluster.ROOT, HttpClient.Version.HTTP_1_1)) {
      for (JsonClient client : List.of(root, anonymous)) {
        ObjectValue list = parse(client.post("/v3/cluster/member/list", "").body());
        assertThat(list.objects("members").getFirst().texts("clientURLs"))
            .containsExactly(client.base().toString());
      }
    }
  }

  @Test
  void webPagesCannotUseTheInsecurePort() throws Exception {
    for (String host : List.of("rebound.example", "127.0.0.1.example", "localhost.a", "0.0.0.0")) {
      assertPutReturns(421, "Host: " + host + ":2379");
    }
    for (String origin : List.of("https://page.example", "http://localhost:2379", "null")) {
      assertPutReturns(403, "Origin: " + origin);
    }
    assertPutReturns(403, "Sec-Fetch-Site: cross-site");
    assertThat(keys(anonymous)).isEmpty();

    for (String host : List.of("localhost:2379", "LocalHost", "127.0.0.1", "[::1]:2379")) {
      assertPutReturns(200, "Host: " + host);
    }
    // Node.js sends this header too.
    assertPutReturns(200, "Sec-Fetch-Mode: cors");
  }

  private void assertPutReturns(int status, String header) throws IOException {
    assertThat(exchange(post("/v3/kv/put", header + "\r\nConnection: close\r\n", KEY_A)))
        .as(header)
        .startsWith("HTTP/1.1 " + status)
        .doesNotContainIgnoringCase("access-control");
  }

  @Test
  void theBodyOfARejectedRequestIsNotARequest() throws Exception {
    String hidden = post("/v3/kv/put", "", KEY_A);
    assertThat(
            exchange(
                post("/v3/kv/put", "Origin: null\r\n", hidden) + "GET /version HTTP/1.0\r\n\r\n"))
        .startsWith("HTTP/1.1 403");
    assertThat(keys(anonymous)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void requestsHaveLimits(HttpClient.Version version) throws Exception {
    try (JsonClient root = JsonClient.of(server, TestCluster.ROOT, version)) {
      var fromPage = root.request("POST", "/v3/kv/put", KEY_A).header("Origin", "null");
      assertThat(root.send(fromPage, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(403);
      assertThat(put(root, 1_600_000).body()).contains(EtcdError.REQUEST_TOO_LARGE.text());
      assertThat(put(root, 2_100_000).body()).contains("larger than max (2100008 vs. 2097152)");
      assertThat(put(root, 3_300_000).body()).contains("JSON request is larger than 4194304");
      String nested = "{\"success\":[{\"request_txn\":".repeat(60) + "{}" + "}]}".repeat(60);
      assertThat(root.post("/v3/kv/txn", nested).body()).contains("exceeded max recursion depth");
      assertThat(root.post("/v3/kv/txn", "{\"a\":" + "[".repeat(5000)).body())
          .contains("exceeded max depth");
      assertThat(keys(root)).isEmpty();

      assertThat(put(root, 1_500_000).statusCode()).isEqualTo(200);
      assertThat(root.post("/v3/kv/range", KEY_A).body().length()).isGreaterThan(2_000_000);
    }
  }

  private static HttpResponse<String> put(JsonClient client, int bytes) throws Exception {
    String value = base64("v".repeat(bytes));
    return client.post("/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"" + value + "\"}");
  }

  @ParameterizedTest
  @EnumSource
  void aWatchDeliversEventsUntilTheServerStops(HttpClient.Version version) throws Exception {
    try (JsonClient root = JsonClient.of(server, TestCluster.ROOT, version);
        Stream<String> body =
            root.send(
                    root.request("POST", "/v3/watch", WATCH_A), HttpResponse.BodyHandlers.ofLines())
                .body()) {
      Iterator<String> lines = body.iterator();
      assertThat(lines.next()).contains("\"created\":true");
      // Each event is larger than what a stream buffers.
      for (int write = 1; write <= 3; write++) {
        put(anonymous, 100_000);
        assertThat(lines.next()).contains("\"version\":\"" + write + "\"");
      }
      server.close();
      assertThat(lines.next())
          .isEqualTo("{\"error\":{\"code\":14,\"message\":\"etcdserver: server stopped\"}}");
      assertThat(lines.hasNext()).isFalse();
    }
  }

  @Test
  void aStreamRespondsWhileItsRequestIsOpen() throws Exception {
    try (Socket socket =
        connect(
            "POST /v3/lease/keepalive HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"
                + chunk("{\"ID\":1}\n{\"I"))) {
      Iterator<String> results =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
              .lines()
              .filter(line -> line.startsWith("{"))
              .iterator();
      assertThat(results.next()).contains("\"ID\":\"1\"");
      socket.getOutputStream().write(chunk("D\":2}").getBytes(UTF_8));
      assertThat(results.next()).contains("\"ID\":\"2\"");
    }
  }

  @Test
  void aMalformedFirstMessageFailsAStream() throws Exception {
    HttpResponse<String> response = anonymous.post("/v3/watch", "{\"create_request\":1}");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(parse(response.body()).text("error", "message"))
        .contains("proto: syntax error: unexpected token 1");
  }

  @Test
  void aClientThatDisconnectsLeavesTheQueueOfALock() throws Exception {
    String lock = "{\"name\":\"YQ==\"}";
    anonymous.post("/v3/lock/lock", lock);
    TestClient grpc = cluster.connect(server, TestCluster.ROOT);
    try (Socket _ = connect(post("/v3/lock/lock", "", lock))) {
      TestCluster.await(() -> grpc.list("a/").size() == 2);
    }
    TestCluster.await(() -> grpc.list("a/").size() == 1);
  }

  @Test
  void malformedHttpClosesTheConnection() throws Exception {
    assertThat(exchange("no http\r\n\r\n")).startsWith("HTTP/1.1 400");
    assertThat(exchange("GET /%zz HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 400");
    assertThat(
            exchange(
                "POST /v3/kv/put HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"
                    + chunk(KEY_A)
                    + "zz\r\n"))
        .isEmpty();
    assertThat(keys(anonymous)).isEmpty();
  }
}
