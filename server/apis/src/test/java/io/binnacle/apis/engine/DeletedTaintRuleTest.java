package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeletedTaintRuleTest {
  @ParameterizedTest
  @CsvSource({"v1beta2, DeviceTaintRule", "v1, Status"})
  void onlyTheBetaVersionReturnsTheObject(String version, String kind) throws Exception {
    KubernetesFeatures features =
        KubernetesSelection.of(Optional.empty(), List.of(), List.of("resource.k8s.io/v1beta2=true"))
            .resolve(KubernetesRelease.of("1.37"), _ -> {});
    String rules = "/apis/resource.k8s.io/" + version + "/devicetaintrules";
    String rule =
        """
        {"metadata": {"name": "x"}, "spec": {"taint": {"key": "k", "effect": "NoSchedule"}}}
        """;
    try (EngineFixture engine = new EngineFixture(features)) {
      assertThat(engine.send("POST " + rules, rule).code()).isEqualTo(201);

      assertThat(engine.send("DELETE " + rules + "/x").text("kind")).isEqualTo(kind);
    }
  }
}
