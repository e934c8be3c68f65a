package io.binnacle.apis.core.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QualityOfServiceTest {
  @ParameterizedTest
  @ValueSource(strings = {"1.36", "1.37"})
  @Timeout(60)
  void hugeExponentsDoNotMakeTheSumSlow(String version) {
    ObjectValue pod =
        JsonReader.readStored(
            """
            {"spec": {"containers": [
              {"resources": {"requests": {"cpu": "1e900000000"}}},
              {"resources": {"requests": {"cpu": "1m"}}}]}}
            """
                .getBytes(StandardCharsets.UTF_8));
    assertThat(QualityOfService.of(pod, KubernetesRelease.of(version).defaults()))
        .isEqualTo("Burstable");
  }
}
