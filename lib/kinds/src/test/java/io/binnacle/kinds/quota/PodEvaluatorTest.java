package io.binnacle.kinds.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodEvaluatorTest {
  private static Evaluator evaluator(int minor) {
    return new PodEvaluator(
        Clock.fixed(Instant.parse("2030-01-01T00:01:00Z"), ZoneOffset.UTC),
        new KubernetesVersion(1, minor, 0));
  }

  @ParameterizedTest
  @CsvSource({"59, false", "60, true", "9223372036854775807, true"})
  void aPodCountsUntilItsGracePeriodHasPassed(long gracePeriod, boolean isCounted) {
    ObjectValue metadata =
        ObjectValue.builder()
            .put("deletionTimestamp", "2030-01-01T00:00:00Z")
            .put("deletionGracePeriodSeconds", Value.of(gracePeriod))
            .build();
    assertThat(evaluator(36).usage(ObjectValue.of("metadata", metadata)).has("pods"))
        .isEqualTo(isCounted);
  }

  @ParameterizedTest
  @CsvSource({"36, 4", "37, 3"})
  void movingCpuBetweenContainersNeedsNoMoreQuotaSince137(int minor, long cpu) {
    ObjectValue pod =
        ObjectValue.empty()
            .withAt(ListValue.of(withCpu("a", "1"), withCpu("b", "2")), "spec", "containers")
            .withAt(
                ListValue.of(withCpu("a", "2"), withCpu("b", "1")), "status", "containerStatuses");
    ResourceList usage = evaluator(minor).usage(pod);
    assertThat(usage.quantity("requests.cpu").amount().longValue()).isEqualTo(cpu);
    assertThat(usage.quantity("limits.cpu").amount().longValue()).isEqualTo(cpu);
  }

  @ParameterizedTest
  @CsvSource({"34, false", "35, true"})
  void requestsOfADeviceClassCountSince135(int minor, boolean isCounted) {
    String resource = "deviceclass.resource.kubernetes.io/gpu";
    ObjectValue container =
        ObjectValue.empty().withAt(Value.of("1"), "resources", "requests", resource);
    ObjectValue pod = ObjectValue.empty().withAt(ListValue.of(container), "spec", "containers");

    assertThat(evaluator(minor).usage(pod).has("requests." + resource)).isEqualTo(isCounted);
    assertThat(evaluator(minor).matchingResources(Set.of("requests." + resource)))
        .hasSize(isCounted ? 1 : 0);
  }

  private static ObjectValue withCpu(String container, String cpu) {
    return ObjectValue.of("name", Value.of(container))
        .withAt(Value.of(cpu), "resources", "requests", "cpu")
        .withAt(Value.of(cpu), "resources", "limits", "cpu");
  }

  @ParameterizedTest
  @CsvSource({"37, ''", "38, 'must specify requests.memory for: a'"})
  void aPodLevelRequestCoversOnlyItsOwnResourceSince138(int minor, String error) {
    ObjectValue pod =
        ObjectValue.empty()
            .withAt(Value.of("1"), "spec", "resources", "requests", "cpu")
            .withAt(ListValue.of(ObjectValue.of("name", Value.of("a"))), "spec", "containers");

    assertThat(
            evaluator(minor)
                .constraintError(List.of("requests.cpu", "requests.memory"), pod)
                .orElse(""))
        .isEqualTo(error);
  }
}
