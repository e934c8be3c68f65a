package io.binnacle.settings.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionControlFileTest {
  private static final String HEADER =
      "{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [%s]}";
  private static final String POD_SECURITY =
      "apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration";

  @TempDir private Path folder;

  private EnabledExtensions extensions(String content) throws Exception {
    Path file = Files.writeString(folder.resolve("admission.yaml"), content);
    return EnabledExtensions.of(
        Configuration.of(
            Map.of(Setting.ADMISSION.configFile, file.toString()), Map.of(), Optional.empty()));
  }

  private static ExtensionChoice podSecurity(EnabledExtensions extensions) {
    return extensions.admission().stream()
        .filter(choice -> choice.name().equals("pod-security"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aPluginIsConfiguredInlineOrInASeparateFile() throws Exception {
    String configuration = "{%s, exemptions: {runtimeClasses: [a]}}".formatted(POD_SECURITY);
    Files.writeString(folder.resolve("other.yaml"), configuration);
    for (String place : new String[] {"configuration: " + configuration, "path: other.yaml"}) {
      EnabledExtensions extensions =
          extensions(HEADER.formatted("{name: PodSecurity, " + place + "}"));
      assertThat(podSecurity(extensions).section().items("exemptions", "runtime-classes"))
          .hasSize(1);
    }
  }

  @Test
  void acceptsTheOlderVersion() throws Exception {
    String plugin =
        "{name: PodSecurity, configuration: {%s, exemptions: {runtimeClasses: [a]}}}"
            .formatted(POD_SECURITY);
    String file =
        HEADER.formatted(plugin).replace("apiserver.config.k8s.io/v1", "apiserver.k8s.io/v1alpha1");
    assertThat(podSecurity(extensions(file)).section().items("exemptions", "runtime-classes"))
        .hasSize(1);
  }

  @Test
  void theConfigurationOfImagePolicyWebhookMayBeTheWholeFile() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("policy.yaml"), "{imagePolicy: {kubeConfigFile: /a, allowTTL: 5}}");
    List<ExtensionChoice> choices =
        EnabledExtensions.of(
                Configuration.of(
                    Map.of(
                        Setting.ADMISSION.configFile,
                        file.toString(),
                        Setting.ADMISSION.enable,
                        "ImagePolicyWebhook"),
                    Map.of(),
                    Optional.empty()))
            .admission();
    assertThat(choices.getLast().name()).isEqualTo("image-policy-webhook");
    assertThat(choices.getLast().section().integer("image-policy", "allow-ttl")).contains(5L);
  }

  @Test
  void theConfigurationOfADisabledPluginHasNoEffect() throws Exception {
    try (PluginRegistry registry =
        PluginRegistry.load(
            AdmissionControlFileTest.class.getClassLoader(),
            Optional.empty(),
            PluginSections.NONE)) {
      extensions(HEADER.formatted("{name: AlwaysPullImages, configuration: {any: thing}}"))
          .check(registry);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {name: PodSecurity, configuration: {}} | must be a PodSecurityConfiguration of pod-security.admission.config.k8s.io/v1
          {name: PodSecurity, config: {}} | unknown field "config"
          {name: PodSecurity, configuration: text} | plugins[0].configuration: must be a YAML mapping
          {name: PodSecurity, path: missing.yaml} | missing.yaml: cannot be read: there is no such file
          {name: PodSecurity, configuration: {$, default: {}}} | plugins[0].configuration.default: unknown key; did you mean "defaults"?
          """)
  void mistakesAreNamed(String plugins, String message) throws Exception {
    try (PluginRegistry registry =
        PluginRegistry.load(
            AdmissionControlFileTest.class.getClassLoader(),
            Optional.empty(),
            PluginSections.NONE)) {
      assertThatThrownBy(
              () ->
                  extensions(HEADER.formatted(plugins.replace("$", POD_SECURITY))).check(registry))
          .isInstanceOf(SpiException.class)
          .hasMessageContaining(message);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {name: PodSecurityPolicy, path: missing.yaml} | plugins[0]: has no effect, because no plugin "pod-security-policy" is enabled
          {name: PodSecurity}, {name: PodSecurity, path: missing.yaml} | plugins[1]: has no effect, because an earlier entry is for "pod-security"
          {name: ResourceQuota, configuration: {limitedResource: []}} | the field limitedResource is unknown, and has no effect
          {name: ResourceQuota, configuration: {limited-resources: []}} | the field limited-resources is unknown, and has no effect
          """)
  void whatKubernetesIgnoresCausesAWarning(String plugins, String warning) throws Exception {
    assertThat(extensions(HEADER.formatted(plugins)).admissionWarnings())
        .singleElement()
        .asString()
        .endsWith(warning);
  }
}
