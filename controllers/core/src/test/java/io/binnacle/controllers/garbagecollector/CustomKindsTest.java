package io.binnacle.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CustomKindsTest {
  private static final Kind BOAT =
      Kind.of(
          new ApiResource(
              new GroupVersionResource("example.com", "v1", "boats"), "Boat", true, Set.of()));

  private static Optional<ObjectValue> definition(String strategy) {
    return Optional.of(
        TestCluster.parse(
            "{metadata: {name: boats.example.com}, spec: {conversion: {strategy: %s}}}"
                .formatted(strategy)));
  }

  @Test
  void remembersARemovedConversionWebhookUntilTheDefinitionIsDeleted() {
    var kinds = new CustomKinds(List::of);
    kinds.changed(Optional.empty(), definition("None"));
    assertThat(kinds.hasUsedConversionWebhook(BOAT)).isFalse();

    kinds.changed(definition("None"), definition("Webhook"));
    kinds.changed(definition("Webhook"), definition("None"));
    assertThat(kinds.hasUsedConversionWebhook(BOAT)).isTrue();

    kinds.changed(definition("None"), Optional.empty());
    assertThat(kinds.hasUsedConversionWebhook(BOAT)).isFalse();
  }
}
