package io.binnacle.apimachinery.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  @Test
  void namesAnEnabledApiByItsVersionOnlyIfAllOfItIsServed() {
    KubernetesRelease release = KubernetesRelease.of("1.36");
    Set<GroupVersionResource> served = new HashSet<>(release.defaults().resources());
    release.resources().stream()
        .filter(resource -> resource.apiVersion().equals("resource.k8s.io/v1beta1"))
        .forEach(served::add);
    served.add(new GroupVersionResource("resource.k8s.io", "v1beta2", "deviceclasses"));

    assertThat(NonDefaultFeatures.enabledApis(release.defaults())).isEmpty();
    assertThat(
            NonDefaultFeatures.enabledApis(
                KubernetesFeatures.of(release.version(), Set.of(), served)))
        .containsExactly("resource.k8s.io/v1beta1", "resource.k8s.io/v1beta2/deviceclasses");
  }
}
