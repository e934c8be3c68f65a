package io.binnacle.structural;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The keywords of schemas that Kubernetes versions treat differently.
class SchemasByVersionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.34 | type: string, format: k8s-short-name | A_b | true
          1.35 | type: string, format: k8s-short-name | A_b | false
          1.34 | type: string, format: k8s-long-name | A_b | true
          1.34 | type: string, format: ipv4 | A_b | false
          1.35 | type: integer, format: int32 | 3000000000 | true
          1.36 | type: integer, format: int32 | 3000000000 | false
          1.35 | type: number, format: float | 1.0e+40 | true
          1.36 | type: number, format: float | 1.0e+40 | false
          1.35 | type: integer, minimum: 0.5 | 1 | true
          1.36 | type: integer, minimum: 0.5 | 1 | false
          """)
  void validatesFormats(String version, String property, String value, boolean isValid)
      throws Exception {
    StructuralSchema schema =
        StructuralSchema.of(
            KubernetesRelease.of(version).version(),
            parse("{type: object, properties: {a: {%s}}}".formatted(property)),
            /* preserveUnknownFields= */ false);

    assertThat(schema.validate(parse("a: " + value)).isEmpty()).isEqualTo(isValid);
  }

  @ParameterizedTest
  @CsvSource({"1.35, false", "1.36, true"})
  void publishesExamplesSince136(String version, boolean isPublished) throws Exception {
    ObjectValue served =
        parse("schema: {openAPIV3Schema: {properties: {a: {example: b, externalDocs: {url: c}}}}}");

    ObjectValue published =
        CustomResourceOpenApi.of(
                KubernetesRelease.of(version).version(),
                ObjectValue.empty(),
                served,
                /* structural= */ true)
            .schema(CustomResourceOpenApi.Format.V3);

    assertThat(published.at("properties", "a", "example").isPresent()).isEqualTo(isPublished);
    assertThat(published.at("properties", "a", "externalDocs").isPresent()).isEqualTo(isPublished);
  }

  @Test
  void equalSchemasOfOneKubernetesVersionAreCompiledOnce() throws Exception {
    StructuralSchema compiled = compile("1.35", "string", /* preserves= */ false);

    assertThat(compile("1.35", "string", /* preserves= */ false)).isSameAs(compiled);
    assertThat(compile("1.35", "string", /* preserves= */ true)).isNotSameAs(compiled);
    assertThat(compile("1.35", "number", /* preserves= */ false)).isNotSameAs(compiled);
    assertThat(compile("1.36", "string", /* preserves= */ false)).isNotSameAs(compiled);
  }

  private static StructuralSchema compile(String version, String type, boolean preserves)
      throws Exception {
    return StructuralSchema.of(
        KubernetesRelease.of(version).version(),
        parse("{type: object, properties: {a: {type: %s}}}".formatted(type)),
        preserves);
  }

  private static ObjectValue parse(String yaml) throws Exception {
    return (ObjectValue) YamlReader.parse(yaml).value();
  }

  @ParameterizedTest
  @CsvSource({
    "9007199254740993, 9007199254740993, true",
    "9007199254740992, 9007199254740993, false",
    "9007199254740993, 9007199254740992, false"
  })
  void anEnumComparesAllBitsOfIntegers(long allowed, long value, boolean isValid) throws Exception {
    StructuralSchema schema =
        StructuralSchema.of(
            KubernetesRelease.of("1.36").version(),
            parse(
                "{type: object, properties: {a: {type: integer, enum: [%s]}}}".formatted(allowed)),
            /* preserveUnknownFields= */ false);

    assertThat(schema.validate(parse("a: " + value)).isEmpty()).isEqualTo(isValid);
  }
}
