package io.binnacle.apis.core.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.kind.HiddenFields;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HiddenTrafficPolicyTest {
  /// A sample of the stored format, which must never change.
  private static final Bytes STORED =
      Bytes.utf8("{\"spec\":{\"type\":\"ExternalName\",\"internalTrafficPolicy\":\"Local\"}}");

  private final StorageConversion policy =
      HiddenFields.of(List.of(new HiddenTrafficPolicy(/* isDroppedByUpdate= */ false)));

  @Test
  void theStoredPolicyIsHiddenFromReadersButNotFromUpdates() {
    ObjectValue stored = JsonReader.readStored(STORED.unsafeArray());
    ObjectValue served = policy.toServed(stored);

    assertThat(policy.mayChange(STORED)).isTrue();
    assertThat(served.object("spec").orElseThrow().names()).containsExactly("type");
    assertThat(policy.forUpdate(served, () -> Optional.of(stored))).isEqualTo(stored);
    assertThat(policy.forUpdate(served, () -> Optional.of(served)))
        .as("a Service that an earlier release stored without the policy")
        .isEqualTo(served);
  }

  /// An update of a lossy object costs another read of the store.
  @ParameterizedTest
  @CsvSource({"ExternalName, true", "ClusterIP, false", "NodePort, false", "LoadBalancer, false"})
  void isLossyOnlyForExternalName(String type, boolean isLossy) {
    ObjectValue service = ObjectValue.empty().withAt(Value.of(type), "spec", "type");

    assertThat(policy.isLossy(service)).isEqualTo(isLossy);
  }
}
