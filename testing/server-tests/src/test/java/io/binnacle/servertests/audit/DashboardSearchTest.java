package io.binnacle.servertests.audit;

import static io.binnacle.servertests.audit.AuditedServer.ADMIN;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The dashboard's search for objects, and its names for the cluster and the user. The user
/// `viewer` may list some kinds in the namespace `shop`, and `keeper` only its Secrets.
@Tag(Tier.FULL)
class DashboardSearchTest {
  private static final String API = "/binnacle/ui/api/";
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
  private static final int PODS = 20;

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
    String pod = "{'containers': [{'name': 'c', 'image': 'i'}]}";
    for (String namespace : List.of("private", "shop")) {
      create("/api/v1/namespaces", namespace, "");
      create(
          "/apis/apps/v1/namespaces/" + namespace + "/deployments",
          "checkout",
          """
          , 'spec': {'selector': {'matchLabels': {'a': 'b'}},
            'template': {'metadata': {'labels': {'a': 'b'}}, 'spec': %s}}
          """
              .formatted(pod));
    }
    create("/api/v1/namespaces/shop/serviceaccounts", "default", "");
    for (int i = 0; i < PODS; i++) {
      create("/api/v1/namespaces/shop/pods", "checkout-" + i, ", 'spec': " + pod);
    }
    create("/api/v1/namespaces/shop/configmaps", "old-checkout", "");
    create("/api/v1/namespaces/shop/secrets", "checkout-key", "");
    create("/apis/coordination.k8s.io/v1/namespaces/shop/leases", "checkout", "");
    create("/api/v1/nodes", "checkout-node", "");
    allowList("viewer", "'pods', 'deployments', 'configmaps', 'nodes'");
    allowList("keeper", "'secrets'");
    // The watch cache receives the writes in order, but after their responses.
    eventually(() -> !names(search("keeper", "checkout", "shop")).isEmpty());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static void allowList(String user, String resources) throws Exception {
    create(
        RBAC + "namespaces/shop/roles",
        user,
        ", 'rules': [{'apiGroups': ['*'], 'resources': [%s], 'verbs': ['list']}]"
            .formatted(resources));
    create(
        RBAC + "namespaces/shop/rolebindings",
        user,
        ", 'subjects': [{'kind': 'User', 'name': '%s'}], 'roleRef': {'kind': 'Role', 'name': '%<s'}"
            .formatted(user));
  }

  private static void create(String path, String name, String fields) throws Exception {
    String object = "{'metadata': {'name': '%s'}%s}".formatted(name, fields);
    assertThat(server.send("POST", path, object.replace('\'', '"'))).as(object).isEqualTo(201);
  }

  private static ObjectValue parse(HttpResponse<String> response) {
    assertThat(response.statusCode() / 100).as(response.body()).isEqualTo(2);
    return JsonReader.readStored(response.body().getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectValue search(String user, String text, String namespace) throws Exception {
    String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8);
    return parse(server.get(user, API + "search?text=" + encoded + "&namespace=" + namespace));
  }

  private static List<String> names(ObjectValue result) {
    return result.objects("items").stream()
        .map(
            item ->
                "%s %s/%s"
                    .formatted(
                        item.text("kind").orElseThrow(),
                        item.text("namespace").orElseThrow(),
                        item.text("name").orElseThrow()))
        .toList();
  }

  @Test
  void podsComeLastAndAreMostlyCounted() throws Exception {
    ObjectValue result = search(ADMIN, "check", "shop");

    assertThat(names(result))
        .hasSize(15)
        .startsWith(
            "Deployment shop/checkout",
            "Secret shop/checkout-key",
            "Deployment private/checkout",
            "Node /checkout-node",
            "ConfigMap shop/old-checkout",
            "Pod shop/checkout-0");
    assertThat(result.integer("matches")).contains(PODS + 5L);
    assertThat(result.objects("items").getFirst().text("health", "reason")).contains("0/1 ready");
  }

  @ParameterizedTest
  @CsvSource({
    "checkout, Deployment private/checkout",
    "shop/checkout, Deployment shop/checkout",
    "' Deploy  SHOP/out ', Deployment shop/checkout",
    "deployments.apps/checkout, Deployment private/checkout",
    "deployment.apps/checkout, Deployment private/checkout",
    "po checkout, Pod shop/checkout-0",
    "checkout-1, Pod shop/checkout-1",
    "old check, ConfigMap shop/old-checkout",
    "secret shop/, Secret shop/checkout-key",
    "lease checkout, Lease shop/checkout"
  })
  void theBestMatchComesFirst(String text, String expected) throws Exception {
    assertThat(names(search(ADMIN, text, ""))).startsWith(expected);
  }

  @ParameterizedTest
  @CsvSource({"''", "/", "nowhere/checkout"})
  void someTextsMatchNothing(String text) throws Exception {
    assertThat(names(search(ADMIN, text, ""))).isEmpty();
  }

  @Test
  void aUserFindsAndCountsOnlyWhatTheUserMayList() throws Exception {
    ObjectValue own = search("viewer", "checkout", "");

    assertThat(names(own))
        .startsWith(
            "Deployment shop/checkout", "ConfigMap shop/old-checkout", "Pod shop/checkout-0");
    assertThat(own.integer("matches")).contains(PODS + 2L);
    assertThat(search("viewer", "checkout", "private")).isEqualTo(own);
    assertThat(search("viewer", "checkout", "shop")).isEqualTo(own);
    assertThat(search("viewer", "private/", "private").integer("matches")).contains(0L);
    assertThat(search("nobody", "checkout", "shop").integer("matches")).contains(0L);
    assertThat(names(search("keeper", "checkout", "shop")))
        .containsExactly("Secret shop/checkout-key");
  }

  @Test
  void aSearchReportsOmittedNamespacesAndAlwaysIncludesTheSelectedOne() throws Exception {
    create(
        RBAC + "clusterroles",
        "tenant",
        ", 'rules': [{'apiGroups': [''], 'resources': ['pods', 'configmaps'], 'verbs': ['list']}]");
    for (int i = 10; i <= 60; i++) {
      create("/api/v1/namespaces", "tenant-" + i, "");
      create("/api/v1/namespaces/tenant-" + i + "/configmaps", "settings", "");
      create(
          RBAC + "namespaces/tenant-" + i + "/rolebindings",
          "tenant",
          """
          , 'subjects': [{'kind': 'User', 'name': 'tenant'}],
          'roleRef': {'kind': 'ClusterRole', 'name': 'tenant'}
          """);
    }

    eventually(
        () ->
            search("tenant", "settings", "tenant-60").integer("matches").equals(Optional.of(51L)));
    assertThat(search("tenant", "settings", "tenant-60").flag("isPartial")).isFalse();
    ObjectValue partial = search("tenant", "settings", "");
    assertThat(partial.integer("matches")).contains(50L);
    assertThat(partial.flag("isPartial")).isTrue();
  }

  @Test
  void invalidAndAnonymousRequestsAreRejected() throws Exception {
    assertThat(server.get("viewer", API + "search?text=" + "a".repeat(401)).statusCode())
        .isEqualTo(400);
    assertThat(server.get("viewer", API + "search?text=a&namespace=shop/").statusCode())
        .isEqualTo(400);
    assertThat(server.get("system:anonymous", API + "search?text=a").statusCode()).isEqualTo(403);
    assertThat(server.get("system:anonymous", API + "identity").statusCode()).isEqualTo(403);
  }

  @Test
  void theAuditLogNamesTheResourcesThatWereSearched() throws Exception {
    search("viewer", "audited", "");

    eventually(
        () ->
            Files.readAllLines(folder.resolve("audit.log")).stream()
                .anyMatch(
                    line ->
                        line.contains("text=audited")
                            && line.contains("\"configmaps,deployments.apps,pods\"")));
  }

  @Test
  void theIdentityHasTheEffectiveUserAndOnlyThePublicAddress() throws Exception {
    String address =
        parse(server.get("nobody", "/api"))
            .objects("serverAddressByClientCIDRs")
            .getFirst()
            .text("serverAddress")
            .orElseThrow();

    for (String user : List.of(ADMIN, "nobody")) {
      assertThat(server.get(user, API + "identity").body())
          .isEqualTo("{\"cluster\":\"%s\",\"server\":\"%<s\",\"user\":\"%s\"}", address, user);
    }
  }

  @Test
  void aConstrainedImpersonationHasAnIdentityButCannotSearch() throws Exception {
    String accounts = "/api/v1/namespaces/private/serviceaccounts";
    create(accounts, "deputy", "");
    String token =
        parse(
                server.send(
                    "POST",
                    accounts + "/deputy/token",
                    "{}",
                    "Authorization",
                    "Bearer " + ADMIN,
                    "Content-Type",
                    "application/json"))
            .text("status", "token")
            .orElseThrow();
    String[] headers = {"Authorization", "Bearer " + token, "Impersonate-User", "viewer"};
    assertThat(server.send("GET", API + "identity", "", headers).statusCode()).isEqualTo(403);

    create(
        RBAC + "clusterroles",
        "deputy",
        """
        , 'rules': [
          {'apiGroups': ['authentication.k8s.io'], 'resources': ['users'],
           'verbs': ['impersonate:user-info']},
          {'nonResourceURLs': ['*'], 'verbs': ['impersonate-on:user-info:get']}]
        """);
    create(
        RBAC + "clusterrolebindings",
        "deputy",
        """
        , 'roleRef': {'kind': 'ClusterRole', 'name': 'deputy'},
        'subjects': [{'kind': 'ServiceAccount', 'namespace': 'private', 'name': 'deputy'}]
        """);

    eventually(() -> server.send("GET", API + "identity", "", headers).statusCode() == 200);
    assertThat(parse(server.send("GET", API + "identity", "", headers)).text("user"))
        .contains("viewer");
    assertThat(server.send("GET", API + "search?text=a", "", headers).statusCode()).isEqualTo(403);
  }
}
