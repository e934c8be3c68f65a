package com.example.myplugin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.plugintest.ApiResponse;
import io.binnacle.plugintest.PluginTestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Each test has its own control plane, which has loaded the plugin.
class ReplicaLimitTest {
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";

  @AutoClose
  private final PluginTestServer server =
      PluginTestServer.start(
          MyPlugin.class,
          """
          enable-admission-plugins: [replica-limit]
          plugins:
            my-plugin: {max-replicas: 3}
          """);

  private ApiResponse create(int replicas) {
    String deployment =
        """
        metadata: {name: web}
        spec:
          replicas: %d
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: web, image: nginx}]}
        """;
    return server.admin().create(DEPLOYMENTS, deployment.formatted(replicas));
  }

  @Test
  void theLimitItselfIsAllowed() {
    assertEquals(201, create(3).status());
  }

  @Test
  void oneMoreIsRejected() {
    assertEquals("4 replicas are too many: the limit is 3", create(4).message());
  }

  @Test
  void scalingIsCheckedButNotDeletion() {
    create(3).requireSuccess();
    ApiResponse scaled = server.admin().patch(DEPLOYMENTS + "/web/scale", "spec: {replicas: 4}");
    assertEquals(403, scaled.status());
    assertEquals(200, server.admin().delete(DEPLOYMENTS + "/web").status());
  }
}
