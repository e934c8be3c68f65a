package io.binnacle.servertests.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Polling;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// As [AccessTablesTest], for what Kubernetes 1.37 adds: trust bundles, pod certificates and roles.
class LaterVersionAccessTablesTest {
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

  @TempDir private static Path data;
  private static ServerHere server;

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerHere.start(
            data.resolve("data"),
            "--ephemeral",
            "--nodes",
            "0",
            "--kubernetes-version",
            "1.37",
            "--authorization-mode",
            "Node,RBAC");
    AccessTable.create(server.admin(), "1.37/node");
    // The Node authorizer learns of objects a little later.
    AccessTable allowed =
        new AccessTable(
            AccessTable.read("1.37/node").rows().stream()
                .filter(row -> row.answer().equals("yes"))
                .toList());
    Polling.eventually(() -> allowed.differences(server.admin()).isEmpty());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.37/rbac", "1.37/node"})
  void permissionsMatchKubernetes(String table) throws Exception {
    assertThat(AccessTable.read(table).differences(server.admin())).isEmpty();
  }

  @Test
  void certificatesAndTrustRequirePermission() throws Exception {
    Path certificate = data.resolve("data/pki/admin.crt");

    assertThat(WriteTable.read("1.37/writes").differences(server, certificate)).isEmpty();
  }

  @Test
  void theDefaultRolesAreThoseOfKubernetes() throws Exception {
    Map<String, ObjectValue> expected = new TreeMap<>();
    for (String file : List.of("default-roles.json", "1.37/default-roles.json")) {
      for (ObjectValue role : AccessTable.objects(file)) {
        String kind = role.text("kind").orElseThrow();
        expected.put(key(kind.toLowerCase(Locale.ROOT) + "s", role), permissions(role));
      }
    }
    Map<String, ObjectValue> actual = new TreeMap<>();
    for (String resource :
        List.of("clusterroles", "clusterrolebindings", "roles", "rolebindings")) {
      String path = RBAC + resource + "?labelSelector=kubernetes.io/bootstrapping";
      for (Value role : server.admin().get(path).object().items("items")) {
        actual.put(key(resource, (ObjectValue) role), permissions((ObjectValue) role));
      }
    }

    assertThat(actual).containsExactlyInAnyOrderEntriesOf(expected);
  }

  private static String key(String resource, ObjectValue role) {
    return String.join(
        "/",
        resource,
        role.text("metadata", "namespace").orElse(""),
        role.text("metadata", "name").orElseThrow());
  }

  private static ObjectValue permissions(ObjectValue role) {
    ObjectValue permissions = role.without("apiVersion").without("kind").without("metadata");
    return role.has("aggregationRule") ? permissions.without("rules") : permissions;
  }
}
