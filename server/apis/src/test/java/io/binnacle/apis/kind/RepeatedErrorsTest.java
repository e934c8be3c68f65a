package io.binnacle.apis.kind;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepeatedErrorsTest {

  @ParameterizedTest
  @CsvSource({
    "1.36, csidrivers.storage.k8s.io, 2",
    "1.37, csidrivers.storage.k8s.io, 1",
    "1.37, apiservices.apiregistration.k8s.io, 2"
  })
  void mostKindsReportAnErrorOnceSince137(String version, String resource, int times) {
    FieldError error = FieldError.required("metadata.name", "");
    KindDefinition kind = Kinds.of(KubernetesRelease.of(version).defaults(), resource);
    assertThat(
            kind.withDeclaredErrors(List.of(error, error), ObjectValue.empty(), Optional.empty()))
        .hasSize(times);
  }
}
