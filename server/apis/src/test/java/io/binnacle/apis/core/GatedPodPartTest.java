package io.binnacle.apis.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatedPodPartTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{spec: {containers: [{name: c, restartPolicy: Never}]}}",
        "{spec: {volumes: [{name: v, image: {reference: r}}]}}"
      })
  void aDisabledFeatureIsKeptOnlyIfTheStoredPodUsesIt(String yaml) throws Exception {
    KindDefinition pods = Kinds.of(KubernetesRelease.of("1.34").defaults(), "pods");
    ObjectValue pod = (ObjectValue) YamlReader.parse(yaml).value();
    ObjectValue without = pods.withoutDisabledFields(pod, Optional.empty());

    assertThat(without).isNotEqualTo(pod);
    assertThat(pods.withoutDisabledFields(pod, Optional.of(without))).isEqualTo(without);
    assertThat(pods.withoutDisabledFields(pod, Optional.of(pod))).isEqualTo(pod);
  }
}
