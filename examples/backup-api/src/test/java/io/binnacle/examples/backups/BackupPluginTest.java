package io.binnacle.examples.backups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.binnacle.plugintest.ApiResponse;
import io.binnacle.plugintest.PluginTestServer;
import io.binnacle.plugintest.TestClient;
import io.binnacle.spi.controller.Conditions;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackupPluginTest {
  private static final String API = "/apis/example.com/v1/namespaces/default";
  private static final String COPY = "/api/v1/namespaces/default/configmaps/copy";

  @AutoClose private final PluginTestServer server = PluginTestServer.start(BackupPlugin.class, "");

  @BeforeEach
  void createBackupInTheOldVersion() {
    server.apply(
        """
        {apiVersion: v1, kind: ConfigMap, metadata: {name: motd}, data: {text: hello}}
        ---
        apiVersion: example.com/v1alpha1
        kind: Backup
        metadata: {name: first}
        spec: {configMap: motd}
        """);
  }

  private static ApiResponse restore(TestClient client, String query) {
    return client.create(
        API + "/backups/first/restore" + query,
        "{apiVersion: example.com/v1, kind: Restore, target: copy}");
  }

  @Test
  void bothVersionsShowTheSource() {
    ObjectValue stable = server.admin().get(API + "/backups/first").object();
    ObjectValue alpha =
        server.admin().get(API.replace("v1", "v1alpha1") + "/backups/first").object();

    assertEquals("{\"source\":{\"name\":\"motd\"}}", stable.get("spec").orElseThrow().toJson());
    assertEquals("{\"configMap\":\"motd\"}", alpha.get("spec").orElseThrow().toJson());
  }

  @Test
  void aBackupWaitsForItsSource() {
    server.apply(
        "{apiVersion: example.com/v1, kind: Backup, metadata: {name: early}, spec: {source: {name: late}}}");
    ObjectValue waiting = server.admin().get(API + "/backups/early").object();
    assertEquals(
        Optional.of("SourceNotFound"),
        Conditions.find(waiting, "Complete").orElseThrow().text("reason"));

    server.apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: late}}");
    server.controlPlane().advance(Duration.ofSeconds(30));
    assertTrue(Conditions.isTrue(server.admin().get(API + "/backups/early").object(), "Complete"));
  }

  @Test
  void theReportCountsCompleteBackups() {
    ObjectValue report = server.admin().get(API + "/backupreports/motd").object();

    assertEquals(Optional.of(1L), report.integer("backups"));
  }

  @Test
  void restoringCreatesAConfigMapUnlessItIsADryRun() {
    restore(server.admin(), "?dryRun=All").requireSuccess();
    assertEquals(404, server.admin().get(COPY).status());

    assertEquals(Optional.of(1L), restore(server.admin(), "").object().integer("restoredKeys"));
    assertEquals(Optional.of("hello"), server.admin().get(COPY).object().text("data", "text"));
    assertEquals(409, restore(server.admin(), "").status());
    assertEquals(409, restore(server.admin(), "?dryRun=All").status());
  }

  @Test
  void restoringNeedsThePermissionToCreateConfigMaps() {
    server.apply(
        """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: ann}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: backup-user}
        subjects: [{kind: User, name: ann}]
        """);

    String message = restore(server.as("ann"), "").message();
    assertTrue(message.contains("User \"ann\" cannot create resource \"configmaps\""), message);
  }
}
