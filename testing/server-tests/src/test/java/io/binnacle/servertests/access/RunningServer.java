package io.binnacle.servertests.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.token.TokenSettings;
import io.binnacle.kernel.exchange.RawRequest;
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
import io.binnacle.tls.ClientTls;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A server in this JVM that clients reach over TLS. Its service account `team-a/builder` may do
/// anything with the ConfigMaps of its namespace, and nothing else.
final class RunningServer implements AutoCloseable {
  static final String TEAM = "/api/v1/namespaces/team-a/";

  private static final String ISSUER = "https://here";
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/team-a/";

  private final Path data;
  private final PluginRegistry plugins;
  private final BinnacleServer server;
  private final HttpClient administrator;
  private final HttpClient anybody;

  RunningServer(Path data, CertificateOptions certificates) throws Exception {
    this(data, certificates, ControllerOptions.none());
  }

  RunningServer(Path data, CertificateOptions certificates, ControllerOptions controllers)
      throws Exception {
    this.data = data;
    plugins =
        PluginRegistry.load(
            RunningServer.class.getClassLoader(), Optional.empty(), PluginSections.NONE);
    server =
        BinnacleServer.start(
            TestServerOptions.of(
                data,
                new TokenSettings(List.of(ISSUER), List.of(ISSUER), 0),
                certificates,
                ExtensionChoice.of(ExtensionPoint.STORAGE, "memory", "test"),
                Stream.of("client-certificate", "service-account", "anonymous")
                    .map(name -> ExtensionChoice.of(ExtensionPoint.AUTHENTICATION, name, "test"))
                    .toList(),
                List.of(ExtensionChoice.of(ExtensionPoint.AUTHORIZATION, "rbac", "test")),
                List.of(),
                controllers),
            plugins);
    administrator = client(data.resolve("pki"), "admin");
    anybody = client(Optional.empty());
    create("/api/v1/namespaces", "{'metadata':{'name':'team-a'}}");
    create(TEAM + "serviceaccounts", "{'metadata':{'name':'builder'}}");
    create(
        RBAC + "roles",
        "{'metadata':{'name':'r'},'rules':[{'apiGroups':[''],'resources':['configmaps'],"
            + "'verbs':['*']}]}");
    create(
        RBAC + "rolebindings",
        "{'metadata':{'name':'r'},'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'Role',"
            + "'name':'r'},'subjects':[{'kind':'ServiceAccount','name':'builder'}]}");
  }

  static ObjectValue json(String text) {
    return JsonReader.readStored(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  /// Returns a client with a certificate from a directory.
  HttpClient client(Path directory, String name) throws Exception {
    return client(
        Optional.of(
            new ClientTls.Credentials(
                Files.readString(directory.resolve(name + ".crt")),
                Files.readString(directory.resolve(name + ".key")))));
  }

  private HttpClient client(Optional<ClientTls.Credentials> credentials) throws Exception {
    String authority = Files.readString(data.resolve("pki").resolve("ca.crt"));
    return HttpClient.newBuilder()
        .sslContext(ClientTls.context(Optional.of(authority), credentials))
        .build();
  }

  HttpClient administrator() {
    return administrator;
  }

  URI address() {
    return server.address();
  }

  Response handle(RawRequest request) {
    return server.handle(request);
  }

  /// Creates an object as the administrator.
  ObjectValue create(String path, String object) throws Exception {
    HttpResponse<String> response =
        administrator.send(
            HttpRequest.newBuilder(URI.create(server.address() + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(object.replace('\'', '"')))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    return json(response.body());
  }

  /// Returns a new token of `team-a/builder`.
  String requestToken(String spec) throws Exception {
    return create(TEAM + "serviceaccounts/builder/token", "{'spec':" + spec + "}")
        .text("status", "token")
        .orElseThrow();
  }

  /// Sends a request without a client certificate.
  HttpResponse<String> get(String path, String... headers) throws Exception {
    return get(anybody, path, headers);
  }

  HttpResponse<String> get(HttpClient client, String path, String... headers) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.address() + path));
    return client.send(
        (headers.length == 0 ? request : request.headers(headers)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /// Reads what `team-a/builder` may read.
  HttpResponse<String> show(String token) throws Exception {
    return get(TEAM + "configmaps", "Authorization", "Bearer " + token);
  }

  @Override
  public void close() {
    server.close();
    plugins.close();
  }
}
