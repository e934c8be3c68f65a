package io.binnacle.apimachinery.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NonDefaultFeaturesTest {
  @Test
  void listsOnlyWhatDiffersFromTheDefaultsOfTheVersion() throws Exception {
    KubernetesFeatures features =
        KubernetesSelection.of(
                Optional.empty(),
                List.of("HPAScaleToZero=true", "HPAGeneration=false"),
                List.of("batch/v1=false", "apps/v1/daemonsets=false"))
            .resolve(KubernetesRelease.of("1.37"), _ -> {});

    assertThat(NonDefaultFeatures.gates(features)).containsExactly("HPAGeneration=false");
    assertThat(NonDefaultFeatures.disabledApis(features))
        .containsExactly("apps/v1/daemonsets", "batch/v1");
  }
}
