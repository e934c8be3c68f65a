package io.binnacle.settings.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.FlagProblems;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.flags.SettingFlags;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubernetesSettingsTest {
  private static final KubernetesRelease V137 = KubernetesRelease.of("1.37");

  @TempDir private Path directory;
  private final List<String> warnings = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"1.37", "v1.37", "1.37.0", "v1.37.9+k3s1", "1.37.x", "kube = 1.37"})
  void readsAVersionUnderBothNames(String value) throws SpiException {
    assertThat(selection("--kubernetes-version", value).release()).contains(V137);
    assertThat(selection("--emulated-version", value).release()).contains(V137);
  }

  @Test
  void theDefaultVersionDiffersFromNone() throws SpiException {
    assertThat(selection()).isEqualTo(KubernetesSelection.DEFAULTS);
    assertThat(selection("--kubernetes-version=").release()).isEmpty();
    assertThat(selection("--kubernetes-version=" + KubernetesRelease.DEFAULT).release())
        .contains(KubernetesRelease.DEFAULT);
    assertThat(selection("--kubernetes-version=latest").release())
        .contains(KubernetesRelease.LATEST);
  }

  @Test
  void theHelpNamesTheVersions() {
    assertThat(Setting.KUBERNETES_VERSION.description())
        .contains(
            "1.34 to " + KubernetesRelease.LATEST, "Defaults to " + KubernetesRelease.DEFAULT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.20 | Kubernetes 1.20 is not served; this release serves 1.
          stable | "stable" is not a version; use 1.
          wardle=1.2 | component not registered: wardle
          1.36,kube=1.37 | duplicate version flag, kube=1.36 and kube=1.37
          """)
  void rejectsAVersion(String value, String why) {
    assertThatThrownBy(() -> selection("--kubernetes-version", value))
        .hasMessageStartingWith("--kubernetes-version: " + why);
  }

  @Test
  void ignoresAVersionWithAWarningOnRequest() throws SpiException {
    Configuration configuration =
        configuration("--kubernetes-version=1.20", "--unsupported-features=warn");

    KubernetesSettings.check(configuration, warnings::add);

    assertThat(KubernetesSettings.of(configuration).release()).isEmpty();
    assertThat(warnings).singleElement().asString().contains("1.20 has no effect here");
  }

  @Test
  void readsNumbersAndListsInTheFile() throws Exception {
    KubernetesSelection selection =
        selection(config("kubernetes-version: 1.37\nfeature-gates: [A=true, 'kube:B=false']"));

    assertThat(selection.release()).contains(V137);
    assertThat(selection.featureGates().values()).containsExactly("A=true", "kube:B=false");
    assertThatThrownBy(() -> selection.resolve(V137, warnings::add))
        .hasMessageContaining("config.yaml: feature-gates: unrecognized feature gate: A");
  }

  @Test
  void explainsAVersionThatYamlHasShortened() {
    assertThatThrownBy(() -> selection(config("kubernetes-version: 1.90")))
        .hasMessageEndingWith("YAML reads 1.90 as 1.9 unless it is in quotes");
  }

  @Test
  void repeatedFlagsAddUp() throws SpiException {
    assertThat(
            selection("--feature-gates=A=true, B=true,", "--feature-gates", "C=false")
                .featureGates()
                .values())
        .containsExactly("A=true", "B=true", "C=false");
  }

  @Test
  void theCheckRejectsAGateThatANewClusterLacks() throws SpiException {
    Configuration configuration =
        configuration(
            "--data-dir=" + directory,
            "--feature-gates=PodLevelResourcesFixInitContainerLimits=false");

    assertThatThrownBy(() -> KubernetesSettings.check(configuration, warnings::add))
        .hasMessageContaining("unrecognized feature gate: PodLevelResourcesFixInitContainerLimits");
  }

  @ParameterizedTest
  @CsvSource({
    "1.34, --real-nodes, --real-nodes",
    "1.35, --real-nodes, --real-nodes",
    "1.35, --controllers=addon-controller, --controllers: addon-controller"
  })
  void aNewClusterWithRealNodesNeedsALaterVersion(String version, String flag, String source)
      throws SpiException {
    Configuration configuration =
        configuration(
            "--data-dir=" + directory,
            "--kubernetes-version=" + version,
            flag,
            "--unsupported-features=warn");

    assertThatThrownBy(() -> KubernetesSettings.check(configuration, warnings::add))
        .hasMessageStartingWith(source + ": real nodes need Kubernetes 1.36 or later")
        .hasMessageContaining("the cluster's version is " + version);
  }

  @Test
  void aRestoredServerDoesNotInheritTheVersion() throws SpiException {
    assertThat(
            SettingsRecorder.settings(
                configuration("--kubernetes-version=go.mod", "--feature-gates=A=true")))
        .containsOnlyKeys("feature-gates");
  }

  /// A semicolon stands for the end of a line.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "require k8s.io/api v0.37.1",
        "\uFEFFrequire \"k8s.io/api\" v0.37.0-rc.1\r",
        "require(;\tk8s.io/apimachinery v0.36.0;\tk8s.io/api v0.37.0 // indirect;)",
        "require k8s.io/api v0.37.0;// replace k8s.io/api => k8s.io/api v0.36.0",
        "require k8s.io/api v0.37.0;exclude (;k8s.io/api v0.36.0;)",
        "replace (;k8s.io/api => k8s.io/api v0.37.2;);require k8s.io/api v0.0.0",
        "require k8s.io/api v0.37.0;replace k8s.io/api v0.35.0 => k8s.io/api v0.36.0",
        "require k8s.io/api v0.1.0;replace k8s.io/api v0.1.0 => a.example/api v1.37.2-fork;"
            + "replace k8s.io/api => k8s.io/api v0.36.0"
      })
  void readsTheNearestGoMod(String content) throws Exception {
    Files.writeString(directory.resolve("go.mod"), "require k8s.io/api v0.36.0");

    assertThat(fromGoMod(content)).isEqualTo(V137);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          require k8s.io/apimachinery v0.37.0 | go.mod does not require k8s.io/api
          require k8s.io/api v0.20.4 | go.mod selects, is not served
          require k8s.io/api v0.99.0 | Pass --kubernetes-version latest for 1.38, or use a release of Binnacle that serves 1.99
          require k8s.io/api v0.0.0-20260101000000-abcdef012345 | from v0.0.0-20260101000000-abcdef012345, which is not
          require k8s.io/api v0.37.0;replace k8s.io/api => ../api | from ../api, which is not
          """)
  void rejectsAGoModWithoutAServedVersion(String content, String why) {
    assertThatThrownBy(() -> fromGoMod(content)).hasMessageContaining(why);
  }

  private KubernetesRelease fromGoMod(String content) throws IOException, SpiException {
    Path inner = Files.createDirectories(directory.resolve("project/internal/controller"));
    Files.writeString(directory.resolve("project/go.mod"), content.replace(';', '\n'));
    return KubernetesVersionFlag.parse(
            "go.mod", inner, new FlagProblems("flag", /* isLenient= */ false, warnings::add))
        .orElseThrow();
  }

  private String config(String content) throws IOException {
    return "--config=" + Files.writeString(directory.resolve("config.yaml"), content);
  }

  private static KubernetesSelection selection(String... flags) throws SpiException {
    return KubernetesSettings.of(configuration(flags));
  }

  private static Configuration configuration(String... flags) throws SpiException {
    return SettingFlags.parse("binnacle dev", List.of(flags)).configuration(Map.of());
  }
}
