package io.binnacle.admissionpolicy;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.api.Test;

class ValidatingExpressionsTest {
  @Test
  void equalPoliciesOfOneKubernetesVersionAreCompiledOnce() throws Exception {
    ValidatingExpressions compiled = compile("1.35", "true");

    assertThat(compile("1.35", "true")).isSameAs(compiled);
    assertThat(compile("1.35", "false")).isNotSameAs(compiled);
    assertThat(compile("1.36", "true")).isNotSameAs(compiled);
  }

  private static ValidatingExpressions compile(String version, String expression) throws Exception {
    String spec = "validations: [{expression: '%s'}]".formatted(expression);
    return ValidatingExpressions.of(
        KubernetesRelease.of(version).version(), (ObjectValue) YamlReader.parse(spec).value());
  }
}
