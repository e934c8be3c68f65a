package io.binnacle.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.GroupVersionResource;
import org.junit.jupiter.api.Test;

class AdmissionErrorsTest {
  @Test
  void namesAreQuotedAsGoQuotesThem() {
    GroupVersionResource pods = new GroupVersionResource("", "v1", "pods");
    assertThat(AdmissionErrors.forbidden(pods, "a\"b\n", "no").message())
        .isEqualTo("pods \"a\\\"b\\n\" is forbidden: no");
    assertThat(AdmissionErrors.notFound("namespaces", "a\"b").message())
        .isEqualTo("namespaces \"a\\\"b\" not found");
  }
}
