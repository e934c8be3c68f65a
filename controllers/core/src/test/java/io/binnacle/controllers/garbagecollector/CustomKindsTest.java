package io.binnacle.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.ParameterizedTest;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.apiextensions.v1.CustomResourceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CustomKindsTest {
  private static final Kind BOAT =
      Kind.of(
          new ApiResource(
              new GroupVersionResource("example.com", "v1", "boats"), "Boat", true, Set.of()));

  private static Optional<CustomResourceDefinition> crd(String strategy) {
    return Optional.of(
            TestCluster.parse(
                "{metadata: {name: boats.example.com}, spec: {conversion: {strategy: %s}}}"
                    .formatted(strategy)))
        .map(CustomResourceDefinition::of);
  }

  @ParameterizedTest
  @CsvSource({"99, 0", "100, 100", "900, 800"})
  void changesAreGatheredLongerAmongMoreCrds(int count, long millis) {
    var kinds = new CustomKinds(List::of);
    for (int i = 0; i < count; i++) {
      String crd =
          "{metadata: {name: c%d}, status: {conditions: [{type: Established, status: 'True'}]}}"
              .formatted(i);
      kinds.changed(
          Optional.empty(), Optional.of(CustomResourceDefinition.of(TestCluster.parse(crd))));
    }

    assertThat(kinds.batchPeriod()).hasMillis(millis);
  }

  @Test
  void remembersARemovedConversionWebhookUntilTheCrdIsDeleted() {
    var kinds = new CustomKinds(List::of);
    kinds.changed(Optional.empty(), crd("None"));
    assertThat(kinds.hasUsedConversionWebhook(BOAT)).isFalse();

    kinds.changed(crd("None"), crd("Webhook"));
    kinds.changed(crd("Webhook"), crd("None"));
    assertThat(kinds.hasUsedConversionWebhook(BOAT)).isTrue();

    kinds.changed(crd("None"), Optional.empty());
    assertThat(kinds.hasUsedConversionWebhook(BOAT)).isFalse();
  }
}
