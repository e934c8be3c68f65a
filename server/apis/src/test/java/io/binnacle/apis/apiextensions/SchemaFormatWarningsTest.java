package io.binnacle.apis.apiextensions;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaFormatWarningsTest {
  @ParameterizedTest
  @CsvSource({
    "1.34, string, k8s-short-name, 1",
    "1.35, string, k8s-short-name, 0",
    "1.35, string, int32, 1",
    "1.35, integer, uint8, 0",
    "1.36, integer, uint8, 1"
  })
  void dependOnTheVersion(String version, String type, String format, int count) throws Exception {
    ObjectValue crd =
        (ObjectValue)
            YamlReader.parse(
                    "spec: {versions: [{schema: {openAPIV3Schema: {type: %s, format: %s}}}]}"
                        .formatted(type, format))
                .value();
    KindDefinition kind =
        Kinds.of(
            KubernetesRelease.of(version).defaults(),
            "customresourcedefinitions.apiextensions.k8s.io");

    assertThat(kind.createWarnings(crd)).hasSize(count);
  }

  @ParameterizedTest
  @CsvSource({
    "1.34, \\p{Old_Italic}, 201",
    "1.35, \\p{Old_Italic}, 422",
    "1.36, a[\\P{^SignWriting}], 422",
    "1.36, \\p{Greek}\\p{Cased_Letter}, 201",
    "1.36, \\\\p{Old_Italic}, 201"
  })
  void scriptsThatGoRejectsAreErrors(String version, String pattern, int code) throws Exception {
    String crd =
        """
    {metadata: {name: as.example.com}, spec: {group: example.com, scope: Cluster, names: {plural: as, kind: A},
     versions: [{name: v1, served: true, storage: true,
       schema: {openAPIV3Schema: {type: object, properties: {a: {type: string, pattern: '%s'}}}}}]}}
    """
            .formatted(pattern);
    try (EngineFixture engine = new EngineFixture(KubernetesRelease.of(version).defaults())) {
      assertThat(
              engine
                  .send(
                      "POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                      crd,
                      "application/yaml")
                  .code())
          .isEqualTo(code);
    }
  }
}
