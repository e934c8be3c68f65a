package io.binnacle.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorizerSettingsTest {
  /// @param flags `--flag=value`, separated by spaces
  private static Configuration configuration(String flags) throws Exception {
    Map<Setting<?>, String> values = new LinkedHashMap<>();
    for (String flag : flags.split(" ", -1)) {
      String[] nameAndValue = flag.split("=", 2);
      for (Setting<?> setting : Setting.values()) {
        if (setting.flag().equals(nameAndValue[0])) {
          values.put(setting, nameAndValue[1]);
        }
      }
    }
    return Configuration.of(values, Map.of(), Optional.empty());
  }

  @Test
  void theModesOfKubernetesArePlugins() throws Exception {
    Configuration configuration =
        configuration(
            "--authorization-mode=Node,RBAC,ABAC,Webhook,AlwaysAllow,AlwaysDeny,custom"
                + " --authorization-policy-file=p --authorization-webhook-config-file=k"
                + " --authorization-webhook-cache-authorized-ttl=0s");
    assertThat(Setting.AUTHORIZATION.choices(configuration))
        .extracting(ExtensionChoice::name)
        .containsExactly(
            "node", "rbac", "abac", "webhook", "always-allow", "always-deny", "custom");
    assertThat(Setting.AUTHORIZATION.choices(configuration).get(3).section().text("authorized-ttl"))
        .contains("0s");
    assertThat(Setting.AUTHORIZATION.file(configuration)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--authorization-config=f --authorization-mode=RBAC | --authorization-config: can not be"
            + " specified when --authorization-mode is set: the file defines all authorizers",
        "--authorization-config=f --authorization-webhook-version=v1 | --authorization-config: can"
            + " not be specified when --authorization-webhook-version is set: the file defines all authorizers",
        "--authorization-policy-file=p | --authorization-policy-file: cannot be specified without"
            + " mode ABAC in --authorization-mode",
        "--authorization-webhook-config-file=k | --authorization-webhook-config-file: cannot be"
            + " specified without mode Webhook in --authorization-mode",
        "--authorization-mode=RBAC,rbac | --authorization-mode: has mode \"rbac\" more than once",
      })
  void contradictionsAreNamed(String flags, String message) {
    assertThat(
            catchThrowableOfType(
                ConfigurationException.class,
                () -> Setting.AUTHORIZATION.file(configuration(flags))))
        .hasMessage(message);
  }

  @Test
  void nodesAreRestrictedWhereTheyAreAuthorized(@TempDir Path directory) throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("f"),
            """
            {apiVersion: apiserver.config.k8s.io/v1, kind: AuthorizationConfiguration,
             authorizers: [{type: Node, name: node}]}
            """);
    assertThat(Setting.AUTHORIZATION.usesNodeAuthorizer(configuration("--authorization-mode=RBAC")))
        .isFalse();
    assertThat(
            Setting.AUTHORIZATION.usesNodeAuthorizer(
                configuration("--authorization-mode=RBAC,Node")))
        .isTrue();
    assertThat(
            Setting.AUTHORIZATION.usesNodeAuthorizer(
                configuration("--authorization-config=" + file)))
        .isTrue();
  }
}
