package io.binnacle.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.settings.server.EnabledExtensions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthenticatorSettingsTest {
  /// @param flags such as `--anonymous-auth=false --token-auth-file=t`
  private static Configuration configuration(String flags) throws Exception {
    Map<Setting<?>, String> values = new TreeMap<>();
    for (String flag : flags.split(" +", -1)) {
      for (Setting<?> setting : Setting.values()) {
        if (flag.startsWith(setting.flag() + "=")) {
          values.put(setting, flag.substring(setting.flag().length() + 1));
        }
      }
    }
    return Configuration.of(values, Map.of(), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                    | client-certificate service-account anonymous
          --anonymous-auth=false                                | client-certificate service-account
          --authorization-mode=RBAC,AlwaysAllow                 | client-certificate service-account
          --authorization-mode=AlwaysAllow --anonymous-auth=true | client-certificate service-account
          --authorization-mode=AlwaysAllow --authenticators=anonymous,-client-certificate | anonymous
          --token-auth-file=t --basic-auth-file=p               | client-certificate password-file token-file service-account anonymous
          --enable-bootstrap-token-auth=true                    | client-certificate service-account bootstrap-token anonymous
          --oidc-issuer-url=https://i --oidc-client-id=c        | client-certificate service-account oidc anonymous
          --authentication-config=f --anonymous-auth=false      | client-certificate service-account oidc anonymous
          --authentication-token-webhook-config-file=k          | client-certificate service-account token-webhook anonymous
          --authenticators=-client-certificate                  | service-account anonymous
          --authenticators=service-account --client-ca-file=c   | service-account client-certificate anonymous
          --authenticators=token-file,-client-certificate --service-account-key-file=k | token-file service-account anonymous
          --authenticators=anonymous,-client-certificate --basic-auth-file=p        | password-file anonymous
          --authenticators=*,api-keys                           | client-certificate service-account api-keys anonymous
          --authenticators=api-keys,*,-anonymous                | api-keys client-certificate service-account
          --authenticators=service-account,*                    | service-account client-certificate anonymous
          --authenticators=oidc,client-certificate --oidc-issuer-url=https://i --oidc-client-id=c | oidc client-certificate anonymous
          """)
  void flagsEnableAuthenticators(String flags, String names) throws Exception {
    assertThat(Setting.AUTHENTICATION.read(configuration(flags)))
        .extracting(ExtensionChoice::name)
        .containsExactly(names.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --authenticators=api-keys                          | admin.kubeconfig
          --authenticators=-*                                | admin.kubeconfig
          --authenticators=*,-anonymus                       | did you mean "anonymous"
          --authenticators=*,-token-file --token-auth-file=t | which another flag enables
          """)
  void aListThatDoesNotSayWhatItsAuthorMeansIsRejected(String flags, String message) {
    assertThatThrownBy(() -> Setting.AUTHENTICATION.read(configuration(flags)))
        .hasMessageContaining(message);
  }

  @Test
  void authorizersAndAdmissionPluginsHaveTheSameSyntax() throws Exception {
    Configuration configuration =
        configuration(
            "--authorization-mode=mine,*,-Node --enable-admission-plugins=*,mine,-PodSecurity");

    assertThat(Setting.AUTHORIZATION.choices(configuration))
        .extracting(ExtensionChoice::name)
        .containsExactly("mine", "rbac");
    assertThat(Setting.ADMISSION.enabledNames(configuration, /* createsServiceAccounts= */ false))
        .contains("mine", "priority")
        .doesNotContain("*", "pod-security", "node-restriction");
  }

  @ParameterizedTest
  @CsvSource({"'jwt: []', oidc", "'anonymous: {enabled: true}', anonymous"})
  void withAlwaysAllowOnlyItsSectionInTheFileEnablesAnonymous(
      String content, String last, @TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("authentication.yaml"), content);
    String flags = "--authorization-mode=AlwaysAllow --authentication-config=" + file;
    assertThat(Setting.AUTHENTICATION.read(configuration(flags)).getLast().name()).isEqualTo(last);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --oidc-issuer-url=https://i    | --oidc-issuer-url: needs --oidc-issuer-url and --oidc-client-id together
          --anonymous-auth=false --authenticators=anonymous | --anonymous-auth: cannot be false while --authenticators includes anonymous
          --oidc-groups-claim=g          | --oidc-groups-claim: needs --oidc-issuer-url and --oidc-client-id together
          --oidc-client-id=c --oidc-issuer-url=https://i --authentication-config=f | --oidc-issuer-url: cannot be set together with --authentication-config
          --oidc-client-id=c --oidc-issuer-url=https://i --oidc-required-claim=a | --oidc-required-claim: "a" is not CLAIM=VALUE
          """)
  void rejectsFlagsThatContradictEachOther(String flags, String message) {
    assertThatThrownBy(() -> Setting.AUTHENTICATION.read(configuration(flags)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage(message);
  }

  /// Each key that a flag stands for exists.
  @Test
  void flagsFitTheirAuthenticators() throws Exception {
    Configuration configuration =
        configuration(
            "--token-auth-file=t --basic-auth-file=p --enable-bootstrap-token-auth=true"
                + " --oidc-issuer-url=https://i --oidc-client-id=c --oidc-ca-file=a"
                + " --oidc-username-claim=email --oidc-username-prefix=- --oidc-groups-claim=g"
                + " --oidc-groups-prefix=p: --oidc-signing-algs=ES256,RS256"
                + " --oidc-required-claim=hd=a,b=c;org=west"
                + " --authentication-token-webhook-config-file=k"
                + " --authentication-token-webhook-version=v1"
                + " --authentication-token-webhook-cache-ttl=10s");
    try (PluginRegistry plugins =
        PluginRegistry.load(
            AuthenticatorSettingsTest.class.getClassLoader(),
            Optional.empty(),
            PluginSections.NONE)) {
      EnabledExtensions.of(configuration).check(plugins);
    }
    assertThat(Setting.AUTHENTICATION.read(configuration))
        .filteredOn(choice -> choice.name().equals("oidc"))
        .singleElement()
        .satisfies(
            choice -> assertThat(choice.section().text("required-claims", "hd")).contains("a,b=c"));
  }
}
