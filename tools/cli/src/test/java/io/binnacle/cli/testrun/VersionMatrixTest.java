package io.binnacle.cli.testrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionMatrixTest {
  private static List<KubernetesRelease> matrix(Map<Setting<?>, String> flags) throws SpiException {
    return VersionMatrix.of(Configuration.of(flags, Map.of(), Optional.empty()));
  }

  private static List<KubernetesRelease> matrix(String versions) throws SpiException {
    return matrix(Map.of(Setting.KUBERNETES_VERSION, versions));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1.34", "1.34,", "latest", "1.20"})
  void oneVersionIsNoMatrix(String versions) throws SpiException {
    assertThat(matrix(versions)).isEmpty();
  }

  @Test
  void keepsTheOrderAndDropsDuplicates() throws SpiException {
    assertThat(matrix("1.37, v1.34.1,1.37.x"))
        .map(Object::toString)
        .containsExactly("1.37", "1.34");
    assertThat(matrix("all")).isEqualTo(KubernetesRelease.ALL);
  }

  @Test
  void aVersionThatIsNotServedIsNeverSkipped() {
    assertThatThrownBy(
            () ->
                matrix(
                    Map.of(
                        Setting.KUBERNETES_VERSION,
                        "1.36,1.20",
                        Setting.UNSUPPORTED_FEATURES,
                        "warn")))
        .hasMessageStartingWith("--kubernetes-version: Kubernetes 1.20 is not served");
  }

  @Test
  void checksTheGatesOfEveryVersion() throws SpiException {
    String gate = "HPAGeneration=false";

    assertThat(
            matrix(
                Map.of(
                    Setting.KUBERNETES_VERSION,
                    "1.37,1.36",
                    Setting.FEATURE_GATES,
                    gate,
                    Setting.UNSUPPORTED_FEATURES,
                    "warn")))
        .hasSize(2);
    assertThatThrownBy(
            () ->
                matrix(
                    Map.of(Setting.KUBERNETES_VERSION, "1.37,1.36", Setting.FEATURE_GATES, gate)))
        .hasMessageStartingWith("Kubernetes 1.36: --feature-gates: unrecognized feature gate");
  }
}
