package io.binnacle.apis.core.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HiddenTrafficPolicyTest {
  /// An update of a lossy object costs another read of the store.
  @ParameterizedTest
  @CsvSource({"ExternalName, true", "ClusterIP, false", "NodePort, false", "LoadBalancer, false"})
  void isLossyOnlyForExternalName(String type, boolean isLossy) {
    ObjectValue service = ObjectValue.empty().withAt(Value.of(type), "spec", "type");

    assertThat(new HiddenTrafficPolicy().isLossy(service)).isEqualTo(isLossy);
  }
}
