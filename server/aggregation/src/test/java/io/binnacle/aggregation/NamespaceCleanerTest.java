package io.binnacle.aggregation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.core.namespace.RemoteObjectDeleter.Remaining;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.transport.outbound.CertificateObserver;
import io.binnacle.transport.outbound.TestApiServer;
import io.binnacle.transport.outbound.TestApiServer.Connection;
import io.binnacle.transport.outbound.TestApiServer.Received;
import io.binnacle.transport.tls.FrontProxyTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class NamespaceCleanerTest {
  private static final String TOYS = "/apis/toys.example.com/v1/namespaces/ns/toys";
  private static final UserInfo USER = UserInfo.of("controller");

  private final ApiServiceInformer apiServices = new ApiServiceInformer();
  private final ObjectReader.Observer observer = apiServices.observer();
  private final RemoteApiCatalog catalog = new RemoteApiCatalog(apiServices, Optional::empty);
  private final Set<String> toys = new ConcurrentSkipListSet<>(List.of("a", "b"));
  @TempDir private Path directory;
  private TestApiServer server;
  private NamespaceCleaner cleaner;

  @BeforeEach
  void start() throws Exception {
    server = TestApiServer.start("toys.default.svc", this::answer);
    cleaner =
        new NamespaceCleaner(
            apiServices,
            catalog,
            new ServerConnections(
                FrontProxyTls.open(directory, Clock.systemUTC()),
                (_, _, port) -> InetSocketAddress.createUnresolved("127.0.0.1", port),
                CertificateObserver.NONE));
    observer.changed(
        new ObjectKey("", "v1.toys.example.com"),
        json(
            """
            {"metadata":{"name":"v1.toys.example.com"},"spec":{"group":"toys.example.com",
            "version":"v1","caBundle":"%s",
            "service":{"namespace":"default","name":"toys","port":%d}},
            "status":{"conditions":[{"type":"Available","status":"True"}]}}\
            """
                .formatted(server.caBundle(), server.port())));
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  private boolean answer(Received request, Connection client) throws IOException {
    String path = request.target().split("\\?", 2)[0];
    if (request.method().equals("GET")) {
      return client.writeJson(
          "{\"items\":["
              + String.join(
                  ",",
                  toys.stream().map(name -> "{\"metadata\":{\"name\":\"" + name + "\"}}").toList())
              + "]}");
    }
    if (path.equals(TOYS)) {
      toys.clear();
    } else {
      toys.remove(path.substring(TOYS.length() + 1));
    }
    return client.write(200, "", "");
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.getBytes(StandardCharsets.UTF_8));
  }

  /// Says which resources the server has.
  private void discover(String... resources) {
    catalog.put(
        apiServices.findRemote("v1.toys.example.com").orElseThrow(),
        new ApiDocuments(
            Arrays.stream(resources).<Value>map(NamespaceCleanerTest::json).toList(),
            false,
            Optional.empty(),
            Optional.empty()));
  }

  private List<String> requests() {
    return server.received.stream().map(one -> one.method() + " " + one.target()).toList();
  }

  @Test
  void objectsAreDeletedOneByOneWhereNoVerbDeletesAll() {
    observer.synced();
    discover(
        """
        {"resource":"toys","scope":"Namespaced","verbs":["list","delete"]}\
        """,
        """
        {"resource":"boxes","scope":"Cluster","verbs":["list","delete"]}\
        """,
        """
        {"resource":"figures","scope":"Namespaced","verbs":["list"]}\
        """);
    assertThat(cleaner.delete("ns", USER)).isEqualTo(new Remaining(Map.of(), List.of(), List.of()));
    assertThat(requests())
        .containsExactly(
            "GET " + TOYS + "?limit=500",
            "DELETE " + TOYS + "/a?propagationPolicy=Background",
            "DELETE " + TOYS + "/b?propagationPolicy=Background",
            "GET " + TOYS + "?limit=500");
    assertThat(server.received)
        .allMatch(request -> request.header("x-remote-user").equals("controller"));
  }

  @Test
  void allAreDeletedAtOnceWhereThatIsPossible() {
    observer.synced();
    discover(
        """
        {"resource":"toys","scope":"Namespaced","verbs":["list","delete","deletecollection"]}\
        """);
    cleaner.delete("ns", USER);
    assertThat(requests()).contains("DELETE " + TOYS + "?propagationPolicy=Background").hasSize(3);
    cleaner.delete("ns", USER);
    assertThat(requests()).as("nothing is left to delete").hasSize(4);
  }

  @Test
  void whatRemainsIsReported() {
    observer.synced();
    discover(
        """
        {"resource":"toys","scope":"Namespaced","verbs":["list","delete"]}\
        """);
    server.answerBy(
        (request, client) ->
            request.method().equals("GET") ? answer(request, client) : client.write(202, "", ""));
    assertThat(cleaner.delete("ns", USER).objects())
        .hasEntrySatisfying(
            new GroupVersionResource("toys.example.com", "v1", "toys"),
            objects -> assertThat(objects).hasSize(2));
    server.answerBy(
        (_, client) ->
            client.write(403, "", "{\"kind\":\"Status\",\"message\":\"toys are forbidden\"}"));
    assertThat(cleaner.delete("ns", USER).failures()).containsExactly("toys are forbidden");
    server.answerBy((_, client) -> client.write(404, "", "404 page not found"));
    assertThat(cleaner.delete("ns", USER)).isEqualTo(new Remaining(Map.of(), List.of(), List.of()));
  }

  @Test
  void anApiThatIsNotKnownMayHaveObjects() {
    assertThat(cleaner.delete("ns", USER).failures())
        .containsExactly("the APIServices are not loaded yet");
    observer.synced();
    assertThat(cleaner.delete("ns", USER).staleVersions()).containsExactly("toys.example.com/v1");
    assertThat(server.received).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "../../other/toys/a"})
  void anInvalidNameInAListIsNotDeleted(String name) {
    observer.synced();
    discover("{\"resource\":\"toys\",\"scope\":\"Namespaced\",\"verbs\":[\"list\",\"delete\"]}");
    toys.clear();
    toys.add(name);
    assertThat(cleaner.delete("ns", USER).failures())
        .singleElement()
        .asString()
        .contains("resource name");
    assertThat(requests()).containsExactly("GET " + TOYS + "?limit=500");
  }
}
