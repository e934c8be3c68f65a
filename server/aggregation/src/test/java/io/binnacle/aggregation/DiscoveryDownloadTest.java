package io.binnacle.aggregation;

import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.ParameterizedTest;
import io.binnacle.apimachinery.features.KubernetesRelease;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.aggregation.RemoteApiService.ServicePort;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.clients.http.CertificateObserver;
import io.binnacle.clients.http.TestApiServer;
import io.binnacle.discovery.ApiPriority;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.FrontProxyTls;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class DiscoveryDownloadTest {
  private static final String AGGREGATED =
      "Content-Type: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList\r\n";

  @TempDir private Path directory;
  private TestApiServer server;
  private RemoteApiService apiService;
  private ServerConnections connections;

  @BeforeEach
  void start() throws Exception {
    server = TestApiServer.start("toys.default.svc", (_, client) -> client.write(404, "", ""));
    apiService =
        new RemoteApiService(
            "v1.toys.example.com",
            "toys.example.com",
            "v1",
            new ServicePort("default", "toys", server.port()),
            server.caBundle(),
            false,
            new ApiPriority(1, 1),
            true);
    connections =
        new ServerConnections(
            FrontProxyTls.open(directory, Clock.systemUTC()),
            (_, _, port) -> InetSocketAddress.createUnresolved("127.0.0.1", port),
            CertificateObserver.NONE);
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private DiscoveryDownload download() {
    return download("1.36");
  }

  private DiscoveryDownload download(String version) {
    return new DiscoveryDownload(
        connections, BuiltInApis.catalog().schemas(), KubernetesRelease.of(version).version());
  }

  @ParameterizedTest
  @CsvSource({"1.36, aggregated", "1.37, listed"})
  void readsTheBetaFormatOnlyBefore137(String version, String resource) throws Exception {
    server.answerBy(
        (request, client) ->
            request.target().equals("/apis")
                ? client.write(
                    200,
                    AGGREGATED.replace("v=v2", "v=v2beta1"),
                    """
                    {"items":[{"metadata":{"name":"toys.example.com"},"versions":[
                    {"version":"v1","resources":[{"resource":"aggregated"}]}]}]}\
                    """)
                : client.writeJson("{\"resources\":[{\"name\":\"listed\",\"kind\":\"Toy\"}]}"));

    assertThat(DiscoveryDownload.objects(download(version).resources(apiService)))
        .extracting(found -> found.text("resource").orElseThrow())
        .containsExactly(resource);
  }

  @Test
  void fallsBackToUnaggregatedDiscovery() throws Exception {
    server.answerBy(
        (request, client) ->
            request.target().equals("/apis")
                ? client.writeJson("{\"kind\":\"APIGroupList\"}")
                : client.writeJson(
                    """
                    {"resources":[
                    {"name":"toys/status","namespaced":true,"kind":"Toy","verbs":["get"]},
                    {"name":"toys","singularName":"toy","namespaced":true,"kind":"Toy",
                    "verbs":["get","list"],"shortNames":["t"]},
                    {"name":"boxes/open","namespaced":false,"kind":"Opening","group":"other",
                    "version":"v2","verbs":["create"]}]}\
                    """));
    assertThat(download().resources(apiService))
        .containsExactly(
            json(
                "{'resource':'toys','responseKind':{'group':'','version':'','kind':'Toy'},"
                    + "'scope':'Namespaced','singularResource':'toy','verbs':['get','list'],"
                    + "'shortNames':['t'],'subresources':[{'subresource':'status',"
                    + "'responseKind':{'group':'','version':'','kind':'Toy'},'verbs':['get']}]}"),
            json(
                "{'resource':'boxes','responseKind':{'group':'','version':'','kind':''},"
                    + "'scope':'Cluster','singularResource':'','verbs':null,"
                    + "'subresources':[{'subresource':'open','responseKind':{'group':'other',"
                    + "'version':'v2','kind':'Opening'},'verbs':['create']}]}"));
    assertThat(server.received.element().header("x-remote-group")).isEqualTo("system:masters");
  }

  @Test
  void anUnchangedDocumentIsNotSentAgain() throws Exception {
    server.answerBy(
        (request, client) ->
            request.header("if-none-match").equals("\"1\"")
                ? client.write(304, "", "")
                : client.write(
                    200,
                    AGGREGATED + "ETag: \"1\"\r\n",
                    """
                    {"items":[{"metadata":{"name":"toys.example.com"},"versions":[
                    {"version":"v2","resources":[{"resource":"others"}]},
                    {"version":"v1","resources":[{"resource":"toys"}]}]}]}\
                    """));
    DiscoveryDownload download = download();
    var resources = download.resources(apiService);
    assertThat(resources)
        .singleElement()
        .extracting(resource -> ((ObjectValue) resource).text("resource").orElse(""))
        .isEqualTo("toys");
    assertThat(download.resources(apiService)).isEqualTo(resources);
    assertThat(server.received).hasSize(2);
  }

  /// Its document becomes a part of this server's, which all clients read.
  @Test
  void aDocumentOfAnotherFormIsRejected() throws Exception {
    server.answerBy(
        (_, client) -> client.write(200, AGGREGATED, "{\"items\":[{\"versions\":\"text\"}]}"));
    assertThatThrownBy(() -> download().resources(apiService))
        .isInstanceOf(SpiException.class)
        .hasMessageStartingWith("the response is not a discovery document: ");
    server.answerBy((_, client) -> client.write(200, AGGREGATED, "{"));
    assertThatThrownBy(() -> download().resources(apiService))
        .hasMessageStartingWith("the response is not JSON: ");
    server.answerBy((_, client) -> client.write(503, "", ""));
    assertThatThrownBy(() -> download().resources(apiService))
        .hasMessage("the server responded with status 503");
  }
}
