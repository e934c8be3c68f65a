package io.binnacle.aggregation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.clients.http.TestApiServer;
import io.binnacle.clients.http.TestApiServer.Handler;
import io.binnacle.clients.http.TestApiServer.Received;
import io.binnacle.clients.webhook.CertificateDefectReporter;
import io.binnacle.kernel.exchange.AuditAnnotations;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.request.AggregatedApiFinder.AuthorizedCall;
import io.binnacle.kernel.request.RequestInfo.PathInfo;
import io.binnacle.kernel.trace.OutgoingCall;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.kernel.trace.RequestTracer;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.TestServerTls;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class AggregationProxyTest {
  private static final String API = "/apis/toys.example.com/v1";

  private final ApiServiceInformer apiServices = new ApiServiceInformer();
  private final ObjectReader.Observer observer = apiServices.observer();
  private final Metrics metrics = new Metrics();
  @TempDir private Path directory;
  private boolean skipsVerification;
  private TestApiServer server;
  private AggregationProxy proxy;

  @BeforeEach
  void start() throws Exception {
    server = TestApiServer.start("toys.default.svc", (_, client) -> client.write(200, "", "ok"));
    proxy =
        new AggregationProxy(
            apiServices,
            new ServerConnections(
                FrontProxyTls.open(directory, Clock.systemUTC()),
                (_, _, port) -> InetSocketAddress.createUnresolved("127.0.0.1", port),
                CertificateDefectReporter.ofAggregatedApis(metrics.kubernetesMeters())),
            group -> group.equals("apps"));
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
    metrics.close();
  }

  private void register(String name, String group, boolean isAvailable) {
    ObjectValue apiService =
        ObjectValue.builder()
            .put("metadata", ObjectValue.builder().put("name", name).build())
            .put(
                "spec",
                ObjectValue.builder()
                    .put("group", group)
                    .put("version", "v1")
                    .put("caBundle", skipsVerification ? "" : server.caBundle())
                    .put("insecureSkipTLSVerify", Value.of(skipsVerification))
                    .put(
                        "service",
                        ObjectValue.builder()
                            .put("namespace", "default")
                            .put("name", "toys")
                            .put("port", server.port())
                            .build())
                    .build())
            .build();
    AvailableCondition condition =
        isAvailable ? AvailableCondition.PASSED : AvailableCondition.unavailable("Test", "");
    observer.changed(
        new ObjectKey("", name), condition.setOn(apiService, Clock.systemUTC().instant()));
  }

  private void register(boolean isAvailable) {
    register("v1.toys.example.com", "toys.example.com", isAvailable);
    observer.synced();
  }

  private Response send(String target, Optional<Deadline> deadline) {
    return send(target, Headers.none(), UserInfo.of("bob"), deadline);
  }

  private Response send(
      String target, Headers headers, UserInfo user, Optional<Deadline> deadline) {
    String[] parts = target.split("\\?", 2);
    RawRequest request =
        new RawRequest(
            "GET",
            parts[0],
            Query.parse(parts.length > 1 ? parts[1] : ""),
            headers,
            RequestBody.none(),
            InetAddress.getLoopbackAddress(),
            List.of());
    return proxy
        .find(parts[0])
        .orElseThrow()
        .answer(
            new AuthorizedCall(
                request, new PathInfo("get", request.path()), user, "audit-1", deadline));
  }

  private static String text(Response response) throws InterruptedException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    switch (response) {
      case Response.Content content -> text.writeBytes(content.body().toArray());
      case Response.Proxied proxied -> {
        for (var next = proxied.body().next(); !next.isEmpty(); next = proxied.body().next()) {
          next.forEach(text::writeBytes);
        }
      }
      default -> throw new AssertionError(response);
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        API,
        API + "/",
        API + "/namespaces/ns/toys/a",
        "/openapi/v3/apis/toys.example.com/v1"
      })
  void thePathsOfTheApiAreForwarded(String path) throws Exception {
    register(true);
    assertThat(text(send(path, Optional.empty()))).isEqualTo("ok");
    assertThat(server.received).extracting(Received::target).containsExactly(path);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/apis",
        "/apis/toys.example.com",
        "/apis/toys.example.com/v2/toys",
        "/apis/toys.example.com/v11",
        "/apis/apps/v1",
        "/openapi/v3",
        "/openapi/v3/apis/toys.example.com",
        "/openapi/v3/apis/toys.example.com/v1/x",
        "//apis/toys.example.com/v1"
      })
  void otherPathsAreNot(String path) {
    register(true);
    assertThat(proxy.find(path)).isEmpty();
  }

  /// Otherwise nobody could undo the registration, or use the cluster.
  @Test
  void neverProxiesEssentialGroups() {
    register("v1.apiregistration.k8s.io", "apiregistration.k8s.io", true);
    register("v1.", "", true);
    observer.synced();
    assertThat(proxy.find("/apis/apiregistration.k8s.io/v1/apiservices")).isEmpty();
    assertThat(proxy.find("/api/v1/pods")).isEmpty();
  }

  @Test
  void returnsNo404BeforeApiServicesAreLoaded() {
    assertThatThrownBy(() -> proxy.find(API + "/toys"))
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(503));
    assertThat(proxy.find("/apis/apps/v1/deployments")).isEmpty();
  }

  @Test
  void theServerContinuesTheTraceOfTheRequestAndNotThatOfAnUntrustedClient() throws Exception {
    register(true);
    String ofClient = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    Headers headers = new Headers(Map.of("traceparent", List.of(ofClient)));
    RequestTrace trace = new RequestTrace();
    new RequestTracer(0, _ -> {}, Clock.systemUTC(), new SplittableRandom(1))
        .begin(headers, /* isTrusted= */ false, trace);
    Response response =
        trace.during(() -> send(API + "/toys", headers, UserInfo.of("bob"), Optional.empty()));
    assertThat(text(response)).isEqualTo("ok");
    assertThat(server.received)
        .extracting(received -> received.header("traceparent"))
        .containsExactly(
            trace.during(() -> new OutgoingCall(() -> "").headers()).getFirst().value())
        .doesNotContain(ofClient);
  }

  @Test
  void doesNotCallUnavailableServer() throws Exception {
    register(false);
    Response response = send(API + "/toys", Optional.empty());
    assertThat(response.status()).isEqualTo(503);
    assertThat(text(response)).isEqualTo("service unavailable\n");
    assertThat(server.connections()).isEqualTo(0);
  }

  @ParameterizedTest
  @CsvSource({
    "301, 'Location: /elsewhere', 502",
    "302, 'Location: https://elsewhere.example.com/', 502",
    "304, 'ETag: x', 304",
    "404, 'X-Kept: 1', 404"
  })
  void rejectsRedirects(int status, String header, int expected) throws Exception {
    register(true);
    server.answerBy((_, client) -> client.write(status, header + "\r\n", ""));
    Response response = send(API + "/toys", Optional.empty());
    assertThat(response.status()).isEqualTo(expected);
    assertThat(text(response))
        .isEqualTo(
            expected == 502
                ? "the backend attempted to redirect this request, which is not permitted"
                : "");
  }

  @Test
  void theResponseHasTheServersHeadersButNoSecondAuditId() throws Exception {
    register(true);
    server.answerBy(
        (request, client) ->
            client.write(
                200, "Audit-Id: " + request.header("audit-id") + "\r\nX-Kept: 1\r\n", "ok"));
    Response response = send(API + "/toys", Optional.empty());
    text(response);
    assertThat(response.headers())
        .contains(new Header("X-Kept", "1"))
        .extracting(Header::name)
        .doesNotContain("Audit-Id");
    assertThat(server.received.element().header("audit-id")).isEqualTo("audit-1");
  }

  /// Headers that are named in `Connection` concern this server only, and are not passed on.
  @ParameterizedTest
  @ValueSource(strings = {"close", "Upgrade"})
  void clientCannotRemoveIdentityHeaders(String connection) throws Exception {
    register(true);
    Headers headers =
        new Headers(
            Map.of(
                "Connection",
                List.of(connection + ", X-Remote-User, X-Remote-Group", "x-remote-extra-scopes"),
                "X-Remote-User",
                List.of("admin")));
    UserInfo user = new UserInfo("bob", "", List.of("limited"), Map.of("scopes", List.of("few")));
    send(API + "/toys", headers, user, Optional.empty());
    Received request = server.received.element();
    assertThat(request.header("x-remote-user")).isEqualTo("bob");
    assertThat(request.header("x-remote-group")).isEqualTo("limited");
    assertThat(request.header("x-remote-extra-scopes")).isEqualTo("few");
  }

  /// Such a name would begin another header, which could name another group.
  @Test
  void aNameWithALineBreakIsNotForwarded() throws Exception {
    register(true);
    UserInfo user = UserInfo.of("bob\r\nX-Remote-Group: system:masters");
    Response response = send(API + "/toys", Headers.none(), user, Optional.empty());
    assertThat(response.status()).isEqualTo(503);
    assertThat(text(response))
        .isEqualTo(
            "error trying to reach service: "
                + "net/http: invalid header field value for \"X-Remote-User\"\n");
    assertThat(server.received).isEmpty();
  }

  /// A server may read parameters otherwise than this one, which has authorized the request.
  @Test
  void parametersArriveAsTheyWereAuthorized() throws Exception {
    register(true);
    text(send(API + "/toys?b=2&a=%zz&watch=false;watch=true&a=1&%62=3", Optional.empty()));
    assertThat(server.received.element().target()).isEqualTo(API + "/toys?a=1&b=2&b=3");
  }

  @Test
  void hangingServerTimesOutAtRequestDeadline() throws Exception {
    register(true);
    text(send(API + "/toys", Optional.empty()));
    Handler hanging = (_, client) -> client.in().read() < 0;
    server.answerBy(hanging);
    Optional<Deadline> deadline = Optional.of(Deadline.after(Duration.ofSeconds(1)));
    assertThatThrownBy(() -> send(API + "/toys", deadline))
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(504));
  }

  @Test
  void reportsBundleWithoutCertificates() throws Exception {
    register(true);
    ObjectValue broken =
        Objects.requireNonNull(apiServices.all().get("v1.toys.example.com"))
            .withAt(Value.of("eA=="), "spec", "caBundle");
    observer.changed(new ObjectKey("", "v1.toys.example.com"), broken);
    Response response = send(API + "/toys", Optional.empty());
    assertThat(response.status()).isEqualTo(500);
    assertThat(text(response))
        .isEqualTo("unable to load root certificates: unable to parse bytes as PEM block\n");
  }

  @ParameterizedTest
  @CsvSource({
    "false, '', SHA256, 503, missing-san, missing_san",
    "true, '', SHA256, 200, missing-san, missing_san",
    "false, toys.default.svc, SHA1, 503, insecure-sha1, insecure_sha1",
    "true, toys.default.svc, SHA1, 200, insecure-sha1, insecure_sha1"
  })
  void auditsAndCountsCertificateDefects(
      boolean skips, String name, String hash, int status, String annotation, String counter)
      throws Exception {
    server.close();
    server =
        TestApiServer.start(
            TestServerTls.withDefects("toys.default.svc", name, hash),
            (_, client) -> client.write(200, "", "ok"));
    skipsVerification = skips;
    register(true);

    Map<String, String> annotations = new HashMap<>();
    Response response =
        AuditAnnotations.during(annotations::put, () -> send(API + "/toys", Optional.empty()));
    assertThat(response.status()).as(text(response)).isEqualTo(status);
    assertThat(annotations).containsOnlyKeys(annotation + ".invalid-cert.kubernetes.io/127.0.0.1");
    assertThat(new String(metrics.scrape(), StandardCharsets.UTF_8))
        .contains("\napiserver_kube_aggregator_x509_" + counter + "_total 1");
  }
}
