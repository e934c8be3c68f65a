package io.binnacle.admissionpolicy;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterReferenceTest {
  @ParameterizedTest
  @CsvSource({"'', namespaces, false", "apiextensions.k8s.io, customresourcedefinitions, true"})
  void onlyTheTypesOfClientGoLoseTheirManagedFields(String group, String name, boolean isKept)
      throws Exception {
    GroupVersionResource resource = new GroupVersionResource(group, "v1", name);
    ResourceDefinition definition = BuiltInApis.catalog().find(resource).orElseThrow();
    FakeContext context = new FakeContext();
    context.put(
        resource,
        (ObjectValue)
            YamlReader.parse("metadata: {name: a, managedFields: [{manager: m}]}").value());

    assertThat(
            ParameterReference.of(ObjectValue.of("name", Value.of("a")))
                .find(definition, "", context))
        .extracting(parameter -> parameter.at("metadata", "managedFields").isPresent())
        .containsExactly(isKept);
  }
}
