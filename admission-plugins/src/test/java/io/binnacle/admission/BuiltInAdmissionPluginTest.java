package io.binnacle.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.FakePluginContext;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuiltInAdmissionPluginTest {
  @ParameterizedTest
  @CsvSource({
    "pod-topology-labels, CREATE, binding, 1.34, 1.35",
    "node-declared-feature-validator, UPDATE, resize, 1.35, 1.36",
    "pod-resize-validator, UPDATE, resize, 1.35, 1.36"
  })
  void aPluginDoesNothingBeforeTheVersionThatEnablesIt(
      String name, Operation operation, String subresource, String before, String first)
      throws Exception {
    GroupVersionResource pods = GroupVersionResource.core("pods");

    assertThat(plugin(name, before).handles(operation, pods, subresource)).isFalse();
    assertThat(plugin(name, first).handles(operation, pods, subresource)).isTrue();
  }

  private static AdmissionPlugin plugin(String name, String version) throws Exception {
    AdmissionFactory<?> factory =
        new BuiltInAdmissionPlugin()
            .admission().stream()
                .filter(found -> found.name().equals(name))
                .findAny()
                .orElseThrow();
    return create(
        factory, new Context(KubernetesRelease.of(version).defaults(), new FakeObjects()));
  }

  private static <C extends Record> AdmissionPlugin create(
      AdmissionFactory<C> factory, Context context) throws Exception {
    return factory.create(
        factory.configType().cast(new BuiltInAdmissionPlugin.NoSettings()), context);
  }

  private record Context(KubernetesFeatures kubernetesFeatures, ObjectReader objects)
      implements FakePluginContext {}
}
