package io.binnacle.apis.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apis.BuiltInApis;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TypeDefaultsTest {
  static Stream<TypeDefault> defaults() {
    return BuiltInApis.defaults().kinds().stream().flatMap(kind -> kind.defaults().stream());
  }

  /// A default of a misspelled type would never apply.
  @ParameterizedTest
  @MethodSource("defaults")
  void namesATypeAndAFieldOfTheSchemas(TypeDefault entry) {
    Optional<StructSchema> type =
        Stream.concat(Stream.of(KubernetesRelease.DEFAULT), KubernetesRelease.ALL.stream())
            .flatMap(release -> release.schemas().find(Defaulter.schemaName(entry.type())).stream())
            .findFirst();
    assertThat(type).isPresent();
    if (entry instanceof TypeDefault.Constant constant) {
      assertThat(type.orElseThrow().field(constant.field())).isPresent();
    }
  }
}
