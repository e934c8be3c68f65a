package io.binnacle.server;

import static io.binnacle.server.SharedStore.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.clients.http.TestApiServer;
import io.binnacle.clients.http.TestApiServer.Connection;
import io.binnacle.clients.http.TestApiServer.Received;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A whole server, and behind it one that serves the API `toys.example.com/v1`.
@Timeout(120)
@Tag(Tier.FULL)
class ApiAggregatorTest {
  private static final String API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";
  private static final String API = "/apis/toys.example.com/v1";
  private static final String DISCOVERY =
      """
      {"kind":"APIGroupDiscoveryList","apiVersion":"apidiscovery.k8s.io/v2","metadata":{},"items":[
      {"metadata":{"name":"toys.example.com"},"versions":[{"version":"v1","resources":[
      {"resource":"toys","responseKind":{"group":"","version":"","kind":"Toy"},"scope":"Namespaced",
      "singularResource":"toy","verbs":["delete","get","list"]}]}]}]}\
      """;

  private final SharedStore store = new SharedStore();
  private final Map<String, String> toys = new ConcurrentHashMap<>();
  private final BlockingQueue<String> changes = new LinkedBlockingQueue<>();
  private final CountDownLatch watchEnded = new CountDownLatch(1);
  @TempDir private Path scratch;
  private TestApiServer toyServer;
  private MemberServer server;
  private volatile boolean hasOpenApi3 = true;

  @BeforeEach
  void start() throws Exception {
    toyServer = TestApiServer.start("toys.default.svc", this::answer);
    server = new MemberServer("a", store, scratch).ready();
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
    toyServer.close();
    store.close();
  }

  private boolean answer(Received request, Connection client) throws IOException {
    String path = request.target().split("\\?", 2)[0];
    if (path.equals("/apis")) {
      return client.write(
          200,
          "Content-Type: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList\r\n",
          DISCOVERY);
    }
    if (path.startsWith("/openapi/v3") && !hasOpenApi3) {
      return client.write(404, "", "");
    }
    if (path.equals("/openapi/v3")) {
      return client.writeJson(
          "{\"paths\":{\"apis/toys.example.com/v1\":{\"serverRelativeURL\":"
              + "\"/openapi/v3/apis/toys.example.com/v1?hash=ABC\"}}}");
    }
    if (path.equals("/openapi/v2")) {
      return client.writeJson(
          "{\"paths\":{\"/apis/toys.example.com/v1/toys\":{\"get\":{\"responses\":{}}}}}");
    }
    if (request.header("upgrade").equals("echo")) {
      client.begin(101, "Connection: Upgrade\r\nUpgrade: echo\r\n");
      client.out().write(client.in().read());
      return false;
    }
    if (request.target().contains("watch=true")) {
      watch(client);
      return false;
    }
    if (request.method().equals("POST")) {
      toys.put(path, request.body());
      return client.write(201, "Content-Type: application/json\r\n", request.body());
    }
    if (request.method().equals("DELETE")) {
      toys.remove(path.substring(0, path.lastIndexOf('/')));
      return client.writeJson("{}");
    }
    return client.writeJson(toys.getOrDefault(path, "{\"kind\":\"APIResourceList\"}"));
  }

  private void watch(Connection client) throws IOException {
    client.begin(200, "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n");
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                while (client.in().read() >= 0) {
                  // Nothing is sent after the request.
                }
              } catch (IOException gone) {
                // As at the end of the connection.
              }
              watchEnded.countDown();
            });
    try {
      while (watchEnded.getCount() > 0) {
        String change = changes.poll(10, TimeUnit.MILLISECONDS);
        if (change != null) {
          client.writeChunk(change + "\n");
        }
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void create(String path, String object) {
    MemberServer.Answer answer = server.send("POST " + path, object);
    assertThat(answer.code()).as(answer.text()).isEqualTo(201);
  }

  private void createService() {
    create(
        "/api/v1/namespaces/default/services",
        """
        {"metadata":{"name":"toys"},"spec":{"type":"ExternalName","externalName":"localhost"}}\
        """);
  }

  private void register(String more) {
    create(
        API_SERVICES,
        """
        {"metadata":{"name":"v1.toys.example.com"},"spec":{"group":"toys.example.com",
        "version":"v1","groupPriorityMinimum":1500,"versionPriority":10,%s
        "service":{"namespace":"default","name":"toys","port":%d}}}\
        """
            .formatted(more, toyServer.port()));
  }

  private ObjectValue condition(String name) {
    List<Value> conditions =
        server.get(API_SERVICES + "/" + name).body().items("status", "conditions");
    return conditions.isEmpty() ? ObjectValue.empty() : (ObjectValue) conditions.getFirst();
  }

  private String reason() {
    return condition("v1.toys.example.com").text("reason").orElse("");
  }

  private void registerAndAwait() {
    createService();
    register("\"caBundle\":\"" + toyServer.caBundle() + "\",");
    eventually("it is available", () -> reason().equals("Passed"));
    eventually(
        "requests are passed on",
        () -> !server.get(API + "/x").text().equals("service unavailable\n"));
  }

  @Test
  void anApiWithOnlyOpenApi2IsConverted() throws Exception {
    hasOpenApi3 = false;
    registerAndAwait();
    eventually("OpenAPI has it", () -> server.get("/openapi/v3").text().contains(API + "?hash="));
    String address =
        server
            .get("/openapi/v3")
            .body()
            .text("paths", API.substring(1), "serverRelativeURL")
            .orElseThrow();
    assertThat(server.get(address).body().object("paths", API + "/toys", "get")).isPresent();
  }

  @Test
  void requestsReachTheServerWithTheUserThatTheCertificateVouchesFor() throws Exception {
    registerAndAwait();
    create(API + "/namespaces/default/toys", "{\"kind\":\"Toy\"}");
    assertThat(server.get(API + "/namespaces/default/toys?a=b%20c").text())
        .isEqualTo("{\"kind\":\"Toy\"}");
    Received request =
        toyServer.received.stream()
            .filter(
                one -> one.target().startsWith(API + "/namespaces") && one.target().contains("a="))
            .findFirst()
            .orElseThrow();
    assertThat(request.target()).endsWith("/toys?a=b+c");
    assertThat(request.header("x-remote-user")).isEqualTo("admin");
    assertThat(request.header("x-remote-group")).isEqualTo("system:masters,system:authenticated");
    assertThat(request.headers()).doesNotContainKey("authorization");
    assertThat(request.header("audit-id")).hasSize(36);

    ObjectValue published =
        server
            .get("/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication")
            .body()
            .object("data")
            .orElseThrow();
    X509Certificate authority =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(
                    new ByteArrayInputStream(
                        published
                            .text("requestheader-client-ca-file")
                            .orElseThrow()
                            .getBytes(StandardCharsets.US_ASCII)));
    request.client().verify(authority.getPublicKey());
    assertThat(request.client().getSubjectX500Principal().getName())
        .isEqualTo("CN=front-proxy-client");
    assertThat(published.text("requestheader-allowed-names")).contains("[\"front-proxy-client\"]");
    assertThat(published.text("requestheader-username-headers")).contains("[\"X-Remote-User\"]");
  }

  @Test
  void theConfigMapForOtherServersIsRestored() {
    String path = "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication";
    ObjectValue data = server.get(path).body().object("data").orElseThrow();
    BooleanSupplier isRestored =
        () -> server.get(path).body().object("data").equals(Optional.of(data));

    assertThat(server.send("DELETE " + path, "").code()).isEqualTo(200);
    eventually("it is created again", isRestored);
    assertThat(server.merge(path, "{\"data\":{\"client-ca-file\":null}}").code()).isEqualTo(200);
    eventually("the CA is added again", isRestored);
  }

  @Test
  void theBackendsDocumentsAreMergedIntoDiscoveryAndOpenApi() {
    assertThat(groups()).doesNotContain("toys.example.com");
    registerAndAwait();
    eventually("the resources are known", () -> aggregated().contains("\"resource\":\"toys\""));
    assertThat(aggregated()).contains("\"name\":\"toys.example.com\"").doesNotContain("Stale");
    assertThat(groups()).endsWith("storagemigration.k8s.io", "toys.example.com");
    assertThat(server.get("/apis/toys.example.com").body().text("preferredVersion", "groupVersion"))
        .contains("toys.example.com/v1");
    eventually(
        "OpenAPI has it",
        () ->
            server.get("/openapi/v3").text().contains("/apis/toys.example.com/v1?hash=ABC")
                && server.get("/openapi/v2").text().contains("\"/apis/toys.example.com/v1/toys\""));
    JsonReader.readStored(server.get("/openapi/v2").text().getBytes(StandardCharsets.UTF_8));
    server.get("/openapi/v3/apis/toys.example.com/v1?hash=ABC");
    assertThat(toyServer.received)
        .extracting(Received::target)
        .contains("/openapi/v3/apis/toys.example.com/v1?hash=ABC");

    assertThat(server.send("DELETE " + API_SERVICES + "/v1.toys.example.com", "").code())
        .isEqualTo(200);
    eventually("it is gone", () -> !groups().contains("toys.example.com"));
    assertThat(server.get(API).code()).isEqualTo(404);
  }

  private List<String> groups() {
    List<String> names = new ArrayList<>();
    for (Value group : server.get("/apis").body().items("groups")) {
      names.add(((ObjectValue) group).text("name").orElse(""));
    }
    return names;
  }

  private String aggregated() {
    return server
        .getAs("/apis", "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList")
        .text();
  }

  @Test
  void aWatchDeliversEachChangeAtOnceAndEndsAtTheServerWhenTheClientLeaves() throws Exception {
    registerAndAwait();
    try (Stream<String> lines = server.watch(API + "/toys?watch=true")) {
      Iterator<String> events = lines.iterator();
      changes.add("first");
      assertThat(events.next()).isEqualTo("first");
      changes.add("second");
      assertThat(events.next()).isEqualTo("second");
      assertThat(watchEnded.getCount()).isEqualTo(1);
    }
    assertThat(watchEnded.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void anUpgradedConnectionLeadsToTheServer() throws Exception {
    registerAndAwait();
    try (Socket socket = server.connect()) {
      socket
          .getOutputStream()
          .write(
              ("GET "
                      + API
                      + "/namespaces/default/toys/a/play HTTP/1.1\r\n"
                      + "Host: here\r\n"
                      + "Authorization: Bearer admin\r\n"
                      + "Connection: Upgrade\r\n"
                      + "Upgrade: echo\r\n\r\n")
                  .getBytes(StandardCharsets.US_ASCII));
      StringBuilder head = new StringBuilder();
      while (!head.toString().endsWith("\r\n\r\n")) {
        head.append((char) socket.getInputStream().read());
      }
      assertThat(head.toString()).startsWith("HTTP/1.1 101 ").contains("Upgrade: echo\r\n");
      socket.getOutputStream().write('x');
      assertThat(socket.getInputStream().read()).isEqualTo('x');
      assertThat(socket.getInputStream().read()).as("the server has hung up").isEqualTo(-1);
    }
    assertThat(toyServer.received)
        .filteredOn(request -> request.target().endsWith("/play"))
        .singleElement()
        .extracting(request -> request.header("x-remote-user"))
        .isEqualTo("admin");
  }

  @Test
  void aServerThatDiesHarmsItsOwnGroupAlone() throws Exception {
    registerAndAwait();
    eventually("the resources are known", () -> aggregated().contains("\"resource\":\"toys\""));
    toyServer.close();
    MemberServer.Answer answer = server.get(API + "/toys");
    assertThat(answer.code()).isEqualTo(503);
    assertThat(answer.text())
        .startsWith("error trying to reach service: dial tcp ")
        .endsWith("connect: connection refused\n");
    assertThat(server.get("/api/v1/namespaces").code()).isEqualTo(200);
    // After an update the server is checked immediately, not only after half a minute.
    server.merge(API_SERVICES + "/v1.toys.example.com", "{\"spec\":{\"versionPriority\":11}}");
    eventually("it is noticed", () -> reason().equals("FailedDiscoveryCheck"));
    assertThat(condition("v1.toys.example.com").text("message").orElse(""))
        .matches(
            "failing or missing response from https://localhost:\\d+/apis/toys.example.com/v1: Get"
                + " \"https://localhost:\\d+/apis/toys.example.com/v1\": dial tcp .*: connect:"
                + " connection refused");
    eventually(
        "requests are refused",
        () -> server.get(API + "/toys").text().equals("service unavailable\n"));
    eventually("the group is stale", () -> aggregated().contains("\"freshness\":\"Stale\""));
    assertThat(groups()).contains("apps", "toys.example.com");
    assertThat(server.get("/metrics").text())
        .contains("aggregator_unavailable_apiservice{name=\"v1.toys.example.com\"} 1\n")
        .contains("aggregator_unavailable_apiservice{name=\"v1.apps\"} 0\n")
        .contains(
            "aggregator_unavailable_apiservice_total{name=\"v1.toys.example.com\","
                + "reason=\"FailedDiscoveryCheck\"} 1\n");
  }

  @Test
  void theConditionReportsWhatIsMissing() {
    register("\"caBundle\":\"" + toyServer.caBundle() + "\",");
    eventually("there is no Service", () -> reason().equals("ServiceNotFound"));
    assertThat(condition("v1.toys.example.com").text("message"))
        .contains("service/toys in \"default\" is not present");
    assertThat(server.get(API + "/toys").text()).isEqualTo("service unavailable\n");
    create(
        "/api/v1/namespaces/default/services",
        """
        {"metadata":{"name":"toys"},"spec":{"ports":[{"name":"https","port":%d}]}}\
        """
            .formatted(toyServer.port()));
    eventually("there are no endpoints", () -> reason().equals("EndpointsNotFound"));
    create(
        "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
        """
        {"metadata":{"name":"toys","labels":{"kubernetes.io/service-name":"toys"}},
        "addressType":"IPv4","endpoints":[],"ports":[{"name":"https","port":1}]}\
        """);
    eventually("no endpoint is ready", () -> reason().equals("MissingEndpoints"));
    assertThat(condition("v1.toys.example.com").text("message"))
        .contains(
            "endpointslices for service/toys in \"default\" have no addresses with port name"
                + " \"https\"");
  }

  @Test
  void anotherCertificateIsTrustedOnlyIfTheApiServiceAllowsIt() throws Exception {
    createService();
    try (TestApiServer other =
        TestApiServer.start("other", (_, client) -> client.writeJson("{}"))) {
      register("\"caBundle\":\"" + other.caBundle() + "\",");
      eventually("it is refused", () -> reason().equals("FailedDiscoveryCheck"));
      assertThat(condition("v1.toys.example.com").text("message").orElse(""))
          .endsWith(
              "x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA"
                  + " verification failure\" while trying to verify candidate authority"
                  + " certificate \"webhooks\")");
    }
    server.merge(
        API_SERVICES + "/v1.toys.example.com",
        "{\"spec\":{\"caBundle\":null,\"insecureSkipTLSVerify\":true}}");
    eventually("it is available", () -> reason().equals("Passed"));
  }

  @Test
  void aDeletedNamespaceLosesItsObjectsThereToo() {
    registerAndAwait();
    create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"play\"}}");
    String path = API + "/namespaces/play/toys";
    toys.put(path, "{\"items\":[{\"metadata\":{\"name\":\"ball\"}}]}");
    assertThat(server.send("DELETE /api/v1/namespaces/play", "").code()).isEqualTo(200);
    eventually("it is gone", () -> server.get("/api/v1/namespaces/play").code() == 404);
    assertThat(toyServer.received)
        .filteredOn(request -> request.method().equals("DELETE"))
        .singleElement()
        .satisfies(
            request -> {
              assertThat(request.target()).startsWith(path + "/ball");
              assertThat(request.header("x-remote-user"))
                  .isEqualTo("system:serviceaccount:kube-system:namespace-controller");
            });
  }

  @Test
  void theApisOfCustomResourcesAreRegisteredForAsLongAsTheyAreDefined() {
    String definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    create(
        definitions,
        """
        {"metadata":{"name":"boats.example.org"},"spec":{"group":"example.org","scope":"Cluster",
        "names":{"plural":"boats","kind":"Boat"},"versions":[{"name":"v1","served":true,
        "storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}\
        """);
    String apiService = API_SERVICES + "/v1.example.org";
    eventually("it is registered", () -> server.get(apiService).code() == 200);
    assertThat(
            server
                .get(apiService)
                .body()
                .text("metadata", "labels", "kube-aggregator.kubernetes.io/automanaged"))
        .contains("true");
    assertThat(server.get("/apis/example.org/v1/boats").code()).isEqualTo(200);
    assertThat(server.send("DELETE " + definitions + "/boats.example.org", "").code())
        .isEqualTo(200);
    eventually("it is no longer", () -> server.get(apiService).code() == 404);
  }

  @Test
  void thisServersOwnApisAreRegisteredToo() {
    eventually(
        "the last is there", () -> server.get(API_SERVICES + "/v1.storage.k8s.io").code() == 200);
    ObjectValue apps = server.get(API_SERVICES + "/v1.apps").body();
    assertThat(apps.text("metadata", "labels", "kube-aggregator.kubernetes.io/automanaged"))
        .contains("onstart");
    assertThat(apps.integer("spec", "groupPriorityMinimum")).contains(17800L);
    assertThat(condition("v1.apps").text("reason")).contains("Local");
    assertThat(server.get(API_SERVICES + "/v1.").code()).isEqualTo(200);
  }
}
