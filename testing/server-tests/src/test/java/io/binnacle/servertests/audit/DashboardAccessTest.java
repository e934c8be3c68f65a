package io.binnacle.servertests.audit;

import static io.binnacle.servertests.audit.AuditedServer.ADMIN;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The dashboard's routes and object views reveal no more than the API does. The user `viewer` has
/// the verbs get, list and watch on everything in the namespace `team`, and `getter` only get.
class DashboardAccessTest {
  private static final String API = "/binnacle/ui/api/";
  private static final String TEAM = "/api/v1/namespaces/team/";
  private static final String HISTORY = "?binnacleView=history";

  @TempDir private static Path folder;
  private static AuditedServer server;

  @BeforeAll
  static void start() throws Exception {
    Path policy =
        Files.writeString(
            folder.resolve("policy.yaml"),
            "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
    server =
        new AuditedServer(
            folder,
            "--ephemeral",
            "--audit-policy-file=" + policy,
            "--audit-log-path=" + folder.resolve("audit.log"));
    for (String namespace : List.of("team", "private")) {
      create("/api/v1/namespaces", "{'metadata': {'name': '%s'}}".formatted(namespace));
      create(
          "/apis/apps/v1/namespaces/" + namespace + "/deployments",
          """
          {'metadata': {'name': 'app'}, 'spec': {'selector': {'matchLabels': {'a': 'b'}}, 'template':
            {'metadata': {'labels': {'a': 'b'}}, 'spec': {'containers': [{'name': 'c', 'image': 'i'}]}}}}
          """);
      String failed =
          """
          {"metadata": {"name": "app"}, "status": {"conditions": [{"type": "ReplicaFailure", "status": "True"}]}}
          """;
      String status = "/apis/apps/v1/namespaces/" + namespace + "/deployments/app/status";
      assertThat(server.send("PUT", status, failed)).isEqualTo(200);
    }
    create("/api/v1/nodes", "{'metadata': {'name': 'private-node'}}");
    allow("viewer", "'get', 'list', 'watch'");
    allow("getter", "'get'");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static void allow(String user, String verbs) throws Exception {
    String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/team/";
    create(
        rbac + "roles",
        "{'metadata': {'name': '%s'}, 'rules': [{'apiGroups': ['*'], 'resources': ['*'], 'verbs': [%s]}]}"
            .formatted(user, verbs));
    create(
        rbac + "rolebindings",
        """
        {'metadata': {'name': '%1$s'}, 'subjects': [{'kind': 'User', 'name': '%1$s'}],
         'roleRef': {'kind': 'Role', 'name': '%1$s'}}
        """
            .formatted(user));
  }

  private static void create(String path, String object) throws Exception {
    assertThat(server.send("POST", path, object.replace('\'', '"'))).isEqualTo(201);
  }

  private static String body(String user, String path) throws Exception {
    HttpResponse<String> response = server.get(user, path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  @ParameterizedTest
  @CsvSource({
    "nobody, /binnacle/ui, 200",
    "nobody, /binnacle/uix, 403",
    "nobody, /binnacle/ui/%2e%2e/backup, 404",
    "nobody, /binnacle/ui/../libraries.properties, 404",
    "system:anonymous, /binnacle/ui, 403",
    "viewer, /binnacle/controllers, 403",
    "viewer, /binnacle/plugins, 403",
    "getter, /binnacle/ui/api/graph?resource=deployments.apps&namespace=team&name=app, 200",
    "getter, /binnacle/ui/api/graph?resource=namespaces&name=team, 200",
    "getter, /binnacle/ui/api/graph?resource=namespaces&name=private, 403",
    "getter, /binnacle/ui/api/chain?resource=deployments.apps&namespace=team&name=app, 403",
    "viewer, /binnacle/ui/api/graph?resource=deployments.apps&namespace=private&name=app, 403",
    "viewer, /binnacle/ui/api/graph?resource=deployments.apps&namespace=private&name=none, 403",
    "viewer, /binnacle/ui/api/chain?resource=deployments.apps&namespace=private&name=app, 403",
    "viewer, /binnacle/ui/api/graph?resource=nodes&namespace=team&name=private-node, 400",
    "viewer, /binnacle/ui/api/chain?resource=deployments.apps&name=private/app, 400",
    "viewer, /binnacle/ui/api/problems?namespace=team/, 400",
    "getter, /apis/apps/v1/namespaces/team/deployments/app?binnacleView=history, 403",
    "viewer, /apis/apps/v1/namespaces/team/deployments/app?binnacleView=history, 200",
    "viewer, /api/v1/namespaces/team?binnacleView=history, 403",
    "viewer, /apis/apps/v1/namespaces/private/deployments/app?binnacleView=history, 403",
    "viewer, /api/v1/namespaces/team/nodes/private-node?binnacleView=history, 403",
    "viewer, /apis/apps/v1/namespaces/team/deployments/app/scale?binnacleView=history, 400",
    "viewer, /apis/apps/v1/namespaces/team/deployments?binnacleView=details, 400"
  })
  void eachRequestNeedsThePermissionsOfWhatItReturns(String user, String path, int status)
      throws Exception {
    assertThat(server.get(user, path).statusCode()).isEqualTo(status);
  }

  @Test
  void aUserOfOneNamespaceLearnsNothingAboutTheOthers() throws Exception {
    assertThat(body(ADMIN, API + "problems")).contains("\"private\"", "private-node");
    assertThat(body("viewer", API + "namespaces"))
        .isEqualTo("{\"all\":false,\"names\":[\"team\"]}");
    assertThat(body("viewer", API + "problems?namespace=team"))
        .contains("0/1 ready")
        .doesNotContain("private");
    assertThat(body("viewer", API + "problems?namespace=private"))
        .isEqualTo(body("viewer", API + "problems?namespace=none"))
        .isEqualTo(body("viewer", API + "problems"))
        .doesNotContain("\"name\"");
  }

  @Test
  void anOwnerReferenceOpensNoOtherObject() throws Exception {
    String node = uid("/api/v1/nodes/private-node");
    create(TEAM + "configmaps", owned("of-node", "Node", "private-node", node));
    create(
        "/api/v1/namespaces/private/configmaps",
        owned("private-map", "ConfigMap", "of-node", uid(TEAM + "configmaps/of-node")));
    String query = "?resource=configmaps&namespace=team&name=of-node";
    assertThat(body(ADMIN, API + "graph" + query)).contains("NotReady");
    assertThat(body("viewer", API + "graph" + query)).doesNotContain("NotReady", "private-map");
    assertThat(body("viewer", API + "chain" + query))
        .contains("of-node")
        .doesNotContain("private-map");
  }

  @Test
  void oneObjectCannotInflateTheResponses() throws Exception {
    String owners =
        IntStream.range(0, 500)
            .mapToObj(
                i -> "{'apiVersion': 'v1', 'kind': 'K', 'name': 'n%d', 'uid': 'u'}".formatted(i))
            .collect(Collectors.joining(","));
    create(
        TEAM + "configmaps",
        """
        {'metadata': {'name': 'inflated', 'ownerReferences':
          [%s, {'apiVersion': 'v1', 'kind': '%2$s', 'name': '%2$s', 'uid': '%2$s'}]}}
        """
            .formatted(owners, "x".repeat(20_000)));
    assertThat(body(ADMIN, API + "graph?resource=configmaps&namespace=team&name=inflated"))
        .hasSizeLessThan(5000);

    String revisions = "/apis/apps/v1/namespaces/team/controllerrevisions";
    String data = "{'a':".repeat(100) + "[" + "0,".repeat(50_000) + "0]" + "}".repeat(100);
    create(revisions, "{'metadata': {'name': 'deep'}, 'revision': 1, 'data': %s}".formatted(data));
    assertThat(body(ADMIN, revisions + "/deep?binnacleView=details").length()).isLessThan(300_000);
  }

  @Test
  void aConstrainedImpersonationOfPathsReadsNoObjects() throws Exception {
    String rbac = "/apis/rbac.authorization.k8s.io/v1/";
    create(
        rbac + "clusterroles",
        """
        {'metadata': {'name': 'deputy'}, 'rules': [
          {'apiGroups': ['authentication.k8s.io'], 'resources': ['users'],
           'verbs': ['impersonate:user-info']},
          {'nonResourceURLs': ['*'], 'verbs': ['impersonate-on:user-info:get']}]}
        """);
    create(
        rbac + "clusterrolebindings",
        """
        {'metadata': {'name': 'deputy'}, 'roleRef': {'kind': 'ClusterRole', 'name': 'deputy'},
         'subjects': [{'kind': 'ServiceAccount', 'namespace': 'team', 'name': 'deputy'}]}
        """);
    String[] headers = {"Authorization", bearer("deputy"), "Impersonate-User", "viewer"};
    String chain = API + "chain?resource=deployments.apps&namespace=team&name=app";
    assertThat(server.send("GET", "/binnacle/ui", "", headers).statusCode()).isEqualTo(200);
    assertThat(server.send("GET", chain, "", headers).body())
        .contains("Forbidden", "cannot impersonate resource");
  }

  @Test
  void historyNeedsAnImpersonationThatMayList() throws Exception {
    String rbac = "/apis/rbac.authorization.k8s.io/v1/";
    for (String verb : List.of("get", "list")) {
      create(
          rbac + "clusterroles",
          """
          {'metadata': {'name': 'may-%1$s'}, 'rules': [
            {'apiGroups': ['authentication.k8s.io'], 'resources': ['users'],
             'verbs': ['impersonate:user-info']},
            {'apiGroups': ['apps'], 'resources': ['deployments'],
             'verbs': ['impersonate-on:user-info:get', 'impersonate-on:user-info:%1$s']}]}
          """
              .formatted(verb));
      create(
          rbac + "clusterrolebindings",
          """
          {'metadata': {'name': 'may-%1$s'}, 'roleRef': {'kind': 'ClusterRole', 'name': 'may-%1$s'},
           'subjects': [{'kind': 'ServiceAccount', 'namespace': 'team', 'name': 'may-%1$s'}]}
          """
              .formatted(verb));
    }
    String app = "/apis/apps/v1/namespaces/team/deployments/app";
    String[] mayGet = {"Authorization", bearer("may-get"), "Impersonate-User", "viewer"};
    String[] mayList = {"Authorization", bearer("may-list"), "Impersonate-User", "viewer"};

    assertThat(server.send("GET", app, "", mayGet).statusCode()).isEqualTo(200);
    assertThat(server.send("GET", app + HISTORY, "", mayGet).body())
        .contains("Forbidden", "impersonate-on:user-info:list");
    assertThat(server.send("GET", app + HISTORY, "", mayList).statusCode()).isEqualTo(200);
  }

  /// Creates a ServiceAccount, and returns its `Authorization` header.
  private static String bearer(String name) throws Exception {
    create(TEAM + "serviceaccounts", "{'metadata': {'name': '%s'}}".formatted(name));
    String issued =
        server
            .send(
                "POST",
                TEAM + "serviceaccounts/" + name + "/token",
                "{}",
                "Authorization",
                "Bearer " + ADMIN,
                "Content-Type",
                "application/json")
            .body();
    return "Bearer "
        + JsonReader.readStored(issued.getBytes(StandardCharsets.UTF_8))
            .text("status", "token")
            .orElseThrow();
  }

  private static String uid(String path) throws Exception {
    return JsonReader.readStored(body(ADMIN, path).getBytes(StandardCharsets.UTF_8))
        .text("metadata", "uid")
        .orElseThrow();
  }

  private static String owned(String name, String kind, String owner, String uid) {
    return """
    {'metadata': {'name': '%s',
      'ownerReferences': [{'apiVersion': 'v1', 'kind': '%s', 'name': '%s', 'uid': '%s'}]}}
    """
        .formatted(name, kind, owner, uid);
  }

  @Test
  void historyHidesSecretValuesAndEarlierObjectsOfTheSameName() throws Exception {
    String path = TEAM + "secrets/db";
    create(TEAM + "secrets", "{'metadata': {'name': 'db'}, 'data': {'old': 'b2xk'}}");
    assertThat(server.send("DELETE", path, "")).isEqualTo(200);
    assertThat(server.get("getter", path + HISTORY).statusCode()).isEqualTo(403);
    assertThat(body("viewer", path + HISTORY)).contains("deleted").doesNotContain("b2xk");

    create(TEAM + "secrets", "{'metadata': {'name': 'db'}, 'data': {'new': 'bmV3'}}");
    assertThat(body("getter", path + "?binnacleView=details")).doesNotContain("bmV3");
    assertThat(body("viewer", path + HISTORY)).doesNotContain("bmV3");
    assertThat(body("viewer", path + HISTORY + "&showSecrets=true"))
        .contains("bmV3")
        .doesNotContain("b2xk", "deleted");
  }

  @Test
  void aChainShowsTheValuesOfItsSecretOnlyOnRequest() throws Exception {
    create(TEAM + "secrets", "{'metadata': {'name': 'key'}}");
    String updated =
        """
        {"metadata": {"name": "key", "annotations": {"kubernetes.io/change-cause": "set aHVzaA=="}},
         "data": {"k": "aHVzaA=="}}
        """;
    assertThat(server.send("PUT", TEAM + "secrets/key", updated)).isEqualTo(200);
    String chain = API + "chain?resource=secrets&namespace=team&name=key";

    assertThat(body("viewer", chain + "&showSecrets=true&decodeSecrets=true")).contains("hush");
    assertThat(body("viewer", chain)).contains("change-cause").doesNotContain("aHVzaA", "hush");
    assertThat(server.get("getter", chain + "&showSecrets=true").statusCode()).isEqualTo(403);
  }

  @Test
  void theAuditLogNamesTheResourcesThatWereRead() throws Exception {
    body("viewer", API + "problems?namespace=team&audited");
    eventually(
        () ->
            Files.readAllLines(folder.resolve("audit.log")).stream()
                .filter(line -> line.contains("audited") && line.contains("viewer"))
                .anyMatch(
                    line -> line.matches(".*dashboard.binnacle.io/resources.*deployments.apps.*")));
  }
}
