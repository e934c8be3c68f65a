package io.binnacle.apis.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Updates that keep a value which a new object may not have. Later versions allow more of them.
class StoredValuesByVersionTest {
  private static ObjectValue parse(String yaml) throws Exception {
    return (ObjectValue) YamlReader.parse(yaml).value();
  }

  private static List<String> errorsOfUnchanged(String version, String yaml) throws Exception {
    CheckedKinds kinds = new CheckedKinds(KubernetesRelease.of(version).defaults());
    ObjectValue stored = kinds.begun(parse(yaml), "u");
    return kinds.errors("update", stored, stored, stored);
  }

  @Test
  void aDefaultBackendWhoseNameStartsWithADigit() throws Exception {
    String ingress =
        """
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: a, namespace: default}
        spec: {defaultBackend: {service: {name: 1a, port: {number: 80}}}}
        """;

    assertThat(errorsOfUnchanged("1.34", ingress))
        .singleElement()
        .asString()
        .startsWith("spec.defaultBackend.service.name: Invalid value: \"1a\": a DNS-1035 label");
    assertThat(errorsOfUnchanged("1.35", ingress)).isEmpty();
  }

  @Test
  void tooManySelectableFields() throws Exception {
    String crd =
        """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.example.com}
        spec:
          group: example.com
          scope: Cluster
          names: {plural: widgets, kind: Widget}
          versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {%s}}}
            selectableFields: [%s]
        """
            .formatted(
                nine(i -> "f" + i + ": {type: string}"), nine(i -> "{jsonPath: .f" + i + "}"));

    assertThat(errorsOfUnchanged("1.34", crd))
        .containsExactly("spec.selectableFields: Too many: 9: must have at most 8 items");
    assertThat(errorsOfUnchanged("1.35", crd)).isEmpty();
  }

  private static String nine(IntFunction<String> item) {
    return IntStream.range(0, 9).mapToObj(item).collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource({"1.35, false", "1.36, true"})
  void theHealthOfResourcesWhileItsGateIsDisabled(String version, boolean isKept) throws Exception {
    KubernetesFeatures features =
        KubernetesRelease.of(version).features(Map.of("ResourceHealthStatus", false));
    ObjectValue pod =
        parse("status: {containerStatuses: [{name: c, allocatedResourcesStatus: [{name: a}]}]}");

    ObjectValue updated = Kinds.of(features, "pods").withoutDisabledFields(pod, Optional.of(pod));

    assertThat(updated).isEqualTo(isKept ? pod : parse("status: {containerStatuses: [{name: c}]}"));
  }
}
