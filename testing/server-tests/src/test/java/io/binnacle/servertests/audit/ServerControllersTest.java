package io.binnacle.servertests.audit;

import static io.binnacle.testing.Polling.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The controllers that every server runs appear in the audit log, and work although the only
/// configured authorizer denies everything.
class ServerControllersTest {
  private static final String ACCOUNT = "system:serviceaccount:kube-system:";
  private static final String NAMESPACE_CONTROLLER = ACCOUNT + "namespace-controller";
  private static final String DENIAL =
      """
      {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview",
       "status": {"allowed": false, "denied": true}}
      """;

  @TempDir private static Path folder;
  private static HttpServer authorizer;
  private static AuditedServer server;

  @BeforeAll
  static void start() throws Exception {
    authorizer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    authorizer.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(DENIAL.getBytes(UTF_8));
          }
        });
    authorizer.start();
    Path webhook =
        Files.writeString(
            folder.resolve("webhook.yaml"),
            """
            current-context: deny
            contexts: [{name: deny, context: {cluster: deny}}]
            clusters: [{name: deny, cluster: {server: "http://127.0.0.1:%d"}}]
            """
                .formatted(authorizer.getAddress().getPort()));
    Path policy =
        Files.writeString(
            folder.resolve("policy.yaml"),
            "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
    server =
        new AuditedServer(
            folder,
            "--ephemeral",
            "--authorization-mode=Webhook",
            "--authorization-webhook-config-file=" + webhook,
            "--authorization-webhook-version=v1",
            "--audit-policy-file=" + policy,
            "--audit-log-path=" + folder.resolve("audit.log"));
  }

  @AfterAll
  static void stop() {
    server.close();
    authorizer.stop(0);
  }

  @Test
  void deletingANamespaceRecordsTheDeletionOfItsSecrets() throws Exception {
    create("/api/v1/namespaces", "{'metadata': {'name': 'team'}}");
    create("/api/v1/namespaces/team/secrets", "{'metadata': {'name': 'password'}}");

    assertThat(server.send("DELETE", "/api/v1/namespaces/team", "")).isEqualTo(200);

    awaitEvent(NAMESPACE_CONTROLLER, "delete", "/api/v1/namespaces/team/secrets/password");
    awaitEvent(NAMESPACE_CONTROLLER, "update", "/api/v1/namespaces/team/finalize");
    assertThat(server.send("GET", "/api/v1/namespaces/team", "")).isEqualTo(404);
  }

  @Test
  void aClientWithTheAccountOfAControllerIsLeftToTheConfiguredAuthorizers() throws Exception {
    String secrets = "/api/v1/namespaces/default/secrets";
    create(secrets, "{'metadata': {'name': 'kept'}}");

    int status =
        server
            .send(
                "DELETE",
                secrets + "/kept",
                "",
                "Authorization",
                "Bearer administrator",
                "Impersonate-User",
                NAMESPACE_CONTROLLER)
            .statusCode();

    assertThat(status).isEqualTo(403);
  }

  @Test
  void establishingAndDeletingACrdIsRecorded() throws Exception {
    String crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    create(
        crds,
        """
        {'metadata': {'name': 'boats.example.com'}, 'spec': {'group': 'example.com',
         'scope': 'Cluster', 'names': {'plural': 'boats', 'kind': 'Boat'}, 'versions': [{'name': 'v1',
         'served': true, 'storage': true, 'schema': {'openAPIV3Schema': {'type': 'object'}}}]}}
        """);
    awaitEvent("system:apiserver", "update", crds + "/boats.example.com/status");
    String boats = "/apis/example.com/v1/boats";
    eventually(() -> server.send("GET", boats, "") == 200);
    create(boats, "{'apiVersion': 'example.com/v1', 'kind': 'Boat', 'metadata': {'name': 'b'}}");

    assertThat(server.send("DELETE", crds + "/boats.example.com", "")).isEqualTo(200);

    awaitEvent("system:apiserver", "delete", boats + "/b");
  }

  @Test
  void theFinalizerAndTheStatusOfAServiceCidrAreRecorded() throws Exception {
    String cidrs = "/apis/networking.k8s.io/v1/servicecidrs";
    create(cidrs, "{'metadata': {'name': 'more'}, 'spec': {'cidrs': ['10.200.0.0/24']}}");

    awaitEvent(ACCOUNT + "service-cidrs-controller", "patch", cidrs + "/more");
    awaitEvent(ACCOUNT + "service-cidrs-controller", "patch", cidrs + "/more/status");
  }

  @Test
  void theTypeErrorsOfAPolicyAreRecorded() throws Exception {
    String policies = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies";
    create(
        policies,
        """
        {'metadata': {'name': 'typo'}, 'spec': {'validations': [{'expression': 'object.sepc == 1'}],
         'matchConstraints': {'resourceRules': [{'apiGroups': ['apps'], 'apiVersions': ['v1'],
          'operations': ['CREATE'], 'resources': ['deployments']}]}}}
        """);

    awaitEvent(
        ACCOUNT + "validatingadmissionpolicy-status-controller",
        "patch",
        policies + "/typo/status");
  }

  private static void create(String path, String object) throws Exception {
    assertThat(server.send("POST", path, object.replace('\'', '"'))).isEqualTo(201);
  }

  /// Waits until the log has a request that succeeded.
  private static void awaitEvent(String user, String verb, String path) throws Exception {
    List<String> expected = List.of(user, verb, path, "200");
    eventually(
        () -> {
          String log = Files.readString(folder.resolve("audit.log"));
          // The last line may be incomplete.
          return log.substring(0, log.lastIndexOf('\n') + 1)
              .lines()
              .map(line -> summary(JsonReader.readStored(line.getBytes(UTF_8))))
              .anyMatch(expected::equals);
        });
  }

  private static List<String> summary(ObjectValue event) {
    return List.of(
        event.text("user", "username").orElse(""),
        event.text("verb").orElse(""),
        event.text("requestURI").orElse("").split("\\?", 2)[0],
        event.integer("responseStatus", "code").map(String::valueOf).orElse(""));
  }
}
