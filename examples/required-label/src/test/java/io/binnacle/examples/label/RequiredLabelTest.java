package io.binnacle.examples.label;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.plugintest.ApiResponse;
import io.binnacle.plugintest.PluginTestServer;
import io.binnacle.plugintest.TestClient;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequiredLabelTest {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String UNLABELED = "metadata: {name: a}";
  private static final String LABELED = "metadata: {name: b, labels: {team: red}}";

  private static PluginTestServer start(String settings) {
    return PluginTestServer.start(
        RequiredLabelPlugin.class,
        "enable-admission-plugins: [required-label]\nplugins: {required-label: %s}"
            .formatted(settings));
  }

  private static Optional<String> teamOf(ApiResponse response) {
    return response.object().text("metadata", "labels", "team");
  }

  @Test
  void anObjectWithoutTheLabelIsRejected() {
    try (var server = start("{label: team}")) {
      TestClient admin = server.admin();
      assertEquals(
          "configmaps \"a\" is forbidden: the label team is required",
          admin.create(CONFIG_MAPS, UNLABELED).message());

      admin.create(CONFIG_MAPS, LABELED).requireSuccess();
      assertEquals(403, admin.patch(CONFIG_MAPS + "/b", "metadata: {labels: null}").status());
      assertEquals(200, admin.delete(CONFIG_MAPS + "/b").status());
    }
  }

  @Test
  void onlyAMissingLabelGetsTheUsualValue() {
    try (var server = start("{label: team, usual: blue}")) {
      ApiResponse changed = server.admin().create(CONFIG_MAPS, UNLABELED);
      assertEquals(Optional.of("blue"), teamOf(changed));
      assertEquals(List.of("label team was set to blue by required-label"), changed.warnings());

      assertEquals(Optional.of("red"), teamOf(server.admin().create(CONFIG_MAPS, LABELED)));
    }
  }

  @Test
  void exemptNamespacesAndOtherResourcesAreNotChanged() {
    try (var server = start("{label: team, usual: blue}")) {
      for (String path : List.of("kube-system/configmaps", "default/secrets")) {
        ApiResponse created = server.admin().create("/api/v1/namespaces/" + path, UNLABELED);
        assertEquals(Optional.empty(), teamOf(created));
      }
    }
  }
}
