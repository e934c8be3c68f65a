package io.binnacle.servertests.audit;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.kernel.read.ContinueToken;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A namespace was deleted and created again. The user `owner` may read in the new one, `auditor`
/// in all namespaces, and `mixed` has the owner's permissions and may read all ConfigMaps.
class ReusedNamespaceHistoryTest {
  private static final String TEAM = "/api/v1/namespaces/team";
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
  private static final String HISTORY = "?binnacleView=history&showSecrets=true";
  private static final String WATCH = TEAM + "/secrets?watch=1&timeoutSeconds=1&resourceVersion=";
  private static final String CHAIN =
      "/binnacle/ui/api/chain?namespace=team&resource=secrets&name=";

  private static AuditedServer server;
  private static String beforeBoth = "";
  private static String earlier = "";
  private static String betweenBoth = "";

  @BeforeAll
  static void reuseANamespace(@TempDir Path folder) throws Exception {
    server = new AuditedServer(folder, "--ephemeral");
    beforeBoth = revision(TEAM);
    create("/api/v1/namespaces", "team", "");
    createSecret("gone", "earlier-key");
    createSecret("again", "earlier-key");
    earlier = revision(TEAM);
    send("DELETE", TEAM, "");
    eventually(() -> server.get(AuditedServer.ADMIN, TEAM).statusCode() == 404);
    betweenBoth = revision(TEAM);
    create("/api/v1/namespaces", "team", "");
    createSecret("again", "present-key");
    send("DELETE", TEAM + "/secrets/again", "");

    create(
        RBAC + "clusterroles",
        "configmaps",
        ", 'rules': [{'apiGroups': [''], 'resources': ['configmaps'], 'verbs': ['*']}]");
    bind("clusterrolebindings", "mixed", "configmaps");
    bind("clusterrolebindings", "auditor", "cluster-admin");
    bind("namespaces/team/rolebindings", "mixed", "cluster-admin");
    bind("namespaces/team/rolebindings", "owner", "cluster-admin");
    eventually(() -> get("owner", TEAM + "/secrets").statusCode() == 200);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String revision(String namespace) throws Exception {
    String list = server.get(AuditedServer.ADMIN, namespace + "/secrets").body();
    return JsonReader.readStored(list.getBytes(StandardCharsets.UTF_8))
        .text("metadata", "resourceVersion")
        .orElseThrow();
  }

  private static void send(String method, String path, String body) throws Exception {
    assertThat(server.send(method, path, body.replace('\'', '"'))).isBetween(200, 202);
  }

  private static void create(String path, String name, String moreFields) throws Exception {
    send("POST", path, "{'metadata': {'name': '%s'}%s}".formatted(name, moreFields));
  }

  /// The key is added by an update, because a chain shows no fields of a creation.
  private static void createSecret(String name, String key) throws Exception {
    create(TEAM + "/secrets", name, "");
    send(
        "PUT",
        TEAM + "/secrets/" + name,
        "{'metadata': {'name': '%s'}, 'data': {'%s': 'b2xk'}}".formatted(name, key));
  }

  private static void bind(String bindings, String user, String role) throws Exception {
    create(
        RBAC + bindings,
        user,
        """
        , 'subjects': [{'kind': 'User', 'name': '%s'}],
        'roleRef': {'kind': 'ClusterRole', 'name': '%s'}
        """
            .formatted(user, role));
  }

  private static HttpResponse<String> get(String user, String path) throws Exception {
    return server.send(
        "GET", path, "", "Authorization", "Bearer administrator", "Impersonate-User", user);
  }

  private static String read(String user, String path) throws Exception {
    HttpResponse<String> response = get(user, path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TEAM + "/secrets/gone" + HISTORY + "&afterRevision=1",
        CHAIN + "gone",
        CHAIN + "again&from=2"
      })
  void onlyAReaderOfAllNamespacesSeesTheEarlierNamespace(String view) throws Exception {
    assertThat(read("auditor", view)).contains("earlier-key");
    assertThat(read("owner", view)).doesNotContain("earlier-key");
    assertThat(read("mixed", view)).doesNotContain("earlier-key");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "&fieldSelector=metadata.name=gone", "&labelSelector=matches=nothing"})
  void listsAndWatchesOfTheEarlierNamespaceAreExpired(String selector) throws Exception {
    String exact = TEAM + "/secrets?resourceVersionMatch=Exact&resourceVersion=";
    assertThat(get("owner", exact + earlier + selector).statusCode()).isEqualTo(410);
    String token = ContinueToken.after(Long.parseLong(earlier), "a").encode();
    assertThat(get("owner", TEAM + "/secrets?continue=" + token + selector).statusCode())
        .isEqualTo(410);
    for (String revision : List.of(beforeBoth, earlier)) {
      assertThat(read("owner", WATCH + revision + selector).lines())
          .singleElement()
          .asString()
          .contains("\"code\":410");
    }
  }

  @Test
  void aWatchMayStartBeforeThePresentNamespace() throws Exception {
    assertThat(read("owner", WATCH + betweenBoth)).contains("present-key").doesNotContain("ERROR");
  }

  @Test
  void aListOfAllNamespacesStillHasTheEarlierOne() throws Exception {
    assertThat(
            read(
                "auditor", "/api/v1/secrets?resourceVersionMatch=Exact&resourceVersion=" + earlier))
        .contains("earlier-key");
  }

  @Test
  void anObjectOfTheEarlierNamespaceIsNotFound() throws Exception {
    assertThat(get("owner", TEAM + "/secrets/gone" + HISTORY).statusCode()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {TEAM + "/secrets/again" + HISTORY, CHAIN + "again"})
  void aDeletedObjectOfThePresentNamespaceKeepsItsHistory(String view) throws Exception {
    assertThat(read("owner", view)).contains("present-key").doesNotContain("lostStart");
  }
}
