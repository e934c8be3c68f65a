package io.binnacle.apis.core.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QualityOfServiceTest {
  @Test
  @Timeout(10)
  void hugeExponentsDoNotMakeTheSumSlow() {
    ObjectValue pod =
        JsonReader.readStored(
            """
            {"spec": {"containers": [
              {"resources": {"requests": {"cpu": "1e900000000"}}},
              {"resources": {"requests": {"cpu": "1m"}}}]}}
            """
                .getBytes(StandardCharsets.UTF_8));
    assertThat(QualityOfService.of(pod)).isEqualTo("Burstable");
  }
}
