package io.binnacle.settings.server;

import static io.binnacle.settings.server.RealNodeSettingsTest.configuration;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.settings.Configuration;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IneffectiveSettingsTest {
  private static final PluginRegistry PLUGINS =
      PluginRegistry.load(
          IneffectiveSettingsTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE);

  @TempDir private Path data;

  @AfterAll
  static void close() {
    PLUGINS.close();
  }

  private void check(String yaml) throws Exception {
    Configuration configuration = configuration("data-dir: '" + data + "', " + yaml);
    EnabledExtensions.checkSections(configuration, PLUGINS);
    ServerSettings.check(configuration, _ -> {});
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          storage: {h2: {}} | f: storage.h2: has no effect; set store to "h2"
          authorization: {webhook: {kubeconfig: k}} | add "webhook" to authorization-mode
          authorization-config: a, authorization: {webhook: {kubeconfig: k}} | defines all authorizers
          admission: {always-pull-images: {}} | add "always-pull-images" to enable-admission-plugins
          audit-policy-file: p | f: audit-policy-file: records nothing without
          audit-log-path: a.log | f: audit-log-path: records nothing without --audit-policy-file
          audit-webhook-config-file: w | f: audit-webhook-config-file: records nothing
          audit-sinks: [s] | f: audit-sinks: records nothing
          """)
  void aProtectionThatWouldNotApplyIsRejected(String yaml, String error) {
    assertThatThrownBy(() -> check(yaml)).hasMessageContaining(error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "store: raft-mapdb, storage: {h2: {}}",
        "ephemeral: true, storage: {h2: {}}",
        "admission: {node-restriction: {}, pod-security: {}}",
        "disable-admission-plugins: [PodSecurity], admission: {pod-security: {}}",
        "anonymous-auth: false, authentication: {anonymous: {}}",
        "audit-policy-file: p, audit-sinks: [s]",
        "audit-policy-file: '', audit-log-path: '', audit-sinks: []"
      })
  void aDeliberateChoiceIsAccepted(String yaml) {
    assertThatCode(() -> check(yaml)).doesNotThrowAnyException();
  }
}
