package io.binnacle.distribution.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.token.TokenSettings;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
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
import io.binnacle.testing.Tier;
import io.binnacle.tls.ClientTls;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A Node that tells the API server's own address: the server comes to itself with what it shows to
/// kubelets, which once made an administrator of whoever could write Nodes.
@Tag(Tier.FULL)
@Timeout(120)
class ForgedNodeTest {
  private static final String FORBIDDEN =
      "forbidden: User \"kube-apiserver-kubelet-client\" cannot ";

  @TempDir Path data;

  private BinnacleServer start(PluginRegistry plugins) throws Exception {
    return BinnacleServer.start(
        TestServerOptions.of(
            data,
            new TokenSettings(List.of("https://here"), List.of("https://here"), 0),
            CertificateOptions.none(),
            ExtensionChoice.of(ExtensionPoint.STORAGE, "memory", "test"),
            List.of(
                ExtensionChoice.of(ExtensionPoint.AUTHENTICATION, "client-certificate", "test")),
            List.of(ExtensionChoice.of(ExtensionPoint.AUTHORIZATION, "rbac", "test")),
            List.of(),
            ControllerOptions.none()),
        plugins);
  }

  private RawRequest byAdministrator(String method, String path, String body) throws Exception {
    try (InputStream in = Files.newInputStream(data.resolve("pki").resolve("admin.crt"))) {
      return new RawRequest(
          method,
          path,
          Query.none(),
          new Headers(Map.of("content-type", List.of("application/json"))),
          () -> body.getBytes(StandardCharsets.UTF_8),
          InetAddress.getLoopbackAddress(),
          List.of(
              (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in)));
    }
  }

  private static String text(Response response) {
    StringBuilder text = new StringBuilder();
    if (response instanceof Response.Content content) {
      text.append(new String(content.body().toArray(), StandardCharsets.UTF_8));
    }
    // One answer may be quoted in another.
    return text.toString().replace("\\", "");
  }

  @Test
  void theServerIsNoAdministratorToItself() throws Exception {
    try (PluginRegistry plugins =
            PluginRegistry.load(
                ForgedNodeTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE);
        BinnacleServer server = start(plugins)) {
      int port = server.address().getPort();
      String node =
          """
          {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "forged"}, "status": {
            "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
            "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}
          """
              .formatted(port);
      String pod =
          """
          {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {
            "nodeName": "forged", "containers": [{"name": "web", "image": "nginx"}]}}
          """;
      for (Response made :
          List.of(
              server.handle(byAdministrator("POST", "/api/v1/nodes", node)),
              server.handle(byAdministrator("POST", "/api/v1/namespaces/default/pods", pod)))) {
        assertThat(made.status()).as(text(made)).isEqualTo(201);
      }
      Response log =
          server.handle(byAdministrator("GET", "/api/v1/namespaces/default/pods/web/log", ""));
      assertThat(text(log)).contains(FORBIDDEN + "get path");

      // What `nodes/forged/proxy` would reach if 127.0.0.1 could be the address of a node.
      assertThat(askAsToKubelets(server, "/api/v1/secrets"))
          .startsWith("403 ")
          .contains(FORBIDDEN + "list resource \"secrets\"");
      assertThat(askAsToKubelets(server, "/api/v1/nodes"))
          .as("kubelets ask whether the server may do what system:kubelet-api-admin may")
          .startsWith("200 ");
    }
  }

  private String askAsToKubelets(BinnacleServer server, String path) throws Exception {
    Path shown = data.resolve("pki");
    ClientTls.Credentials credentials =
        new ClientTls.Credentials(
            Files.readString(shown.resolve("apiserver-kubelet-client.crt")),
            Files.readString(shown.resolve("apiserver-kubelet-client.key")));
    HttpsURLConnection connection =
        (HttpsURLConnection) server.address().resolve(path).toURL().openConnection();
    connection.setSSLSocketFactory(
        ClientTls.unverifiedContext(Optional.of(credentials)).getSocketFactory());
    int status = connection.getResponseCode();
    try (InputStream body =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
      return status + " " + text.replace("\\", "");
    }
  }
}
