package io.binnacle.plugintest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.ControlPlaneException;
import org.junit.jupiter.api.Test;

class PluginTestServerIT {
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String ADMISSION = "enable-admission-plugins: [sample]";

  @Test
  void anAdmissionPluginSeesTheUserAndDecides() {
    try (var server = PluginTestServer.start(SamplePlugin.class, ADMISSION)) {
      ApiResponse allowed =
          server.as("ann", "system:masters").create(SECRETS, "metadata: {name: a}");
      assertThat(allowed.warnings()).containsExactly("hello \"ann\"");
      assertThat(allowed.object().text("type")).contains("Opaque");
      assertThatThrownBy(allowed::message).hasMessage("the request succeeded with status 201");

      ApiResponse denied = server.admin().create(SECRETS, "metadata: {name: denied}");
      assertThat(denied.message()).isEqualTo("not that name");
      assertThatThrownBy(denied::object)
          .hasMessage("the request failed with status 403: not that name");

      assertThat(server.as("bob").delete(SECRETS + "/a").message()).contains("cannot delete");
      assertThat(server.admin().create(SECRETS, "metadata: {name: library}").warnings())
          .containsExactly("ValueWrapper");
      assertThatThrownBy(() -> server.admin().patch(SECRETS + "/a", "data: ["))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void aReadSeesWhatAControllerDidForItsOwnKind() {
    try (var server = PluginTestServer.start(SamplePlugin.class, "")) {
      server.apply("{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}");
      assertThat(server.admin().get("/api/v1/namespaces/default/configmaps/w").status())
          .isEqualTo(200);
    }
  }

  @Test
  void theConfigurationSelectsTheKubernetesVersion() {
    try (var server = PluginTestServer.start(SamplePlugin.class, "kubernetes-version: '1.38'")) {
      assertThat(server.admin().get("/version").text()).contains("v1.38.");
    }
  }

  @Test
  void aTokenAuthenticatesItsServiceAccount() {
    try (var server = PluginTestServer.start(SamplePlugin.class, "")) {
      String accounts = "/api/v1/namespaces/default/serviceaccounts";
      server.admin().create(accounts, "metadata: {name: robot}").requireSuccess();
      String token =
          server
              .admin()
              .create(accounts + "/robot/token", "spec: {}")
              .object()
              .text("status", "token")
              .orElseThrow();
      assertThat(server.withToken(token).get(SECRETS).message())
          .contains("User \"system:serviceaccount:default:robot\" cannot list");
      assertThat(server.withToken("guess").get(SECRETS).status()).isEqualTo(401);
    }
  }

  @Test
  void anInvalidConfigurationFailsStartup() {
    assertThatThrownBy(
            () ->
                PluginTestServer.start(
                    SamplePlugin.class, ADMISSION + "\nadmission: {sample: {scoep: x}}"))
        .isInstanceOf(ControlPlaneException.class)
        .hasMessageContaining("did you mean \"scope\"?");
  }
}
