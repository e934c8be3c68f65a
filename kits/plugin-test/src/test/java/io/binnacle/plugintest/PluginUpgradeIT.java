package io.binnacle.plugintest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.spi.Default;
import io.binnacle.spi.NoConfig;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.FULL)
class PluginUpgradeIT {
  private static final String CRD =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.example.com";
  private static final String GADGET = "/apis/example.com/v1/gadgets/a";

  public static final class First implements Plugin {
    @Override
    public List<String> manifests() {
      return List.of("gadgets-1.yaml");
    }
  }

  public static final class Second implements Plugin {
    public record Config(@Default("1") int size) {}

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public List<String> manifests() {
      return List.of("gadgets-2.yaml");
    }
  }

  public static final class Broken implements Plugin {
    @Override
    public List<ControllerFactory<?>> controllers() {
      return List.of(
          ControllerFactory.of(
              "broken",
              NoConfig.class,
              (_, _) -> {
                throw SpiException.misconfigured("no license");
              }));
    }
  }

  private static String installedVersion(TestClient admin) {
    ObjectValue crd = admin.get(CRD).object();
    return crd.text("metadata", "labels", "binnacle.io/plugin").orElseThrow()
        + " "
        + crd.text("metadata", "annotations", "binnacle.io/plugin-version").orElseThrow();
  }

  @Test
  void anUpgradeKeepsTheDataAndReplacesTheObjectsOfThePlugin() {
    try (var server = PluginTestServer.start(First.class, "")) {
      TestClient admin = server.admin();
      server.apply("{apiVersion: example.com/v1, kind: Gadget, metadata: {name: a}}");
      Optional<String> uid = admin.get(GADGET).object().text("metadata", "uid");
      assertThat(admin.patch(GADGET, "color: red").object().text("color")).isEmpty();

      assertThatThrownBy(() -> server.upgradeTo(Broken.class))
          .isInstanceOf(ControlPlaneException.class)
          .hasMessageContaining("controller broken")
          .hasMessageContaining("no license");
      assertThat(installedVersion(admin)).isEqualTo("under-test 0");

      server.upgradeTo(Second.class);
      ObjectValue colored = admin.patch(GADGET, "color: red").object();
      assertThat(colored.text("color")).contains("red");
      assertThat(colored.text("metadata", "uid")).isEqualTo(uid);
      assertThat(installedVersion(admin)).isEqualTo("under-test 1");
    }
  }

  @Test
  void theClassesFollowAReleasedJarWithItsNameAndItsTokens() {
    Path released =
        Checkout.resolve(
            "distribution/src/test/resources/releases/1678a633/plugins/replica-limit.jar");
    try (var server =
        PluginTestServer.start(released, "enable-admission-plugins: [replica-limit]")) {
      String accounts = "/api/v1/namespaces/default/serviceaccounts";
      server.admin().create(accounts, "metadata: {name: robot}").requireSuccess();
      String token =
          server
              .admin()
              .create(accounts + "/robot/token", "spec: {}")
              .object()
              .text("status", "token")
              .orElseThrow();

      server.upgradeTo(Second.class, "plugins: {replica-limit: {size: 2}}");
      assertThat(installedVersion(server.admin())).isEqualTo("replica-limit 2");
      assertThat(server.withToken(token).get("/apis").status()).isEqualTo(200);
    }
  }

  @Test
  void theConfigurationNamesThePlugin() {
    try (var server = PluginTestServer.start(Second.class, "plugins: {gadgets: {size: 2}}")) {
      assertThat(installedVersion(server.admin())).isEqualTo("gadgets 0");
    }
  }
}
