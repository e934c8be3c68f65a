package io.binnacle.kinds.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceClaimEvaluatorTest {
  @ParameterizedTest
  @CsvSource({"1.35, false", "1.36, true"})
  void devicesCountAsExtendedResourcesOnlyWithTheFeatureGate(String version, boolean isCounted)
      throws Exception {
    String claim =
        "spec: {devices: {requests: [{exactly: {deviceClassName: gpu, allocationMode: All}}]}}";
    Evaluator claims =
        new EvaluatorRegistry(
                KubernetesRelease.of(version).defaults(), Clock.systemUTC(), new NoObjects())
            .find(new GroupVersionResource("resource.k8s.io", "v1", "resourceclaims"))
            .orElseThrow();

    ResourceList usage = claims.usage((ObjectValue) YamlReader.parse(claim).value());

    assertThat(usage.has("gpu.deviceclass.resource.k8s.io/devices")).isTrue();
    assertThat(usage.has("requests.deviceclass.resource.kubernetes.io/gpu")).isEqualTo(isCounted);
  }

  private record NoObjects() implements QuotaUsageLookup {
    @Override
    public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
      return Optional.empty();
    }

    @Override
    public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
      return List.of();
    }
  }
}
