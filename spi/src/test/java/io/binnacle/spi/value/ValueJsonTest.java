package io.binnacle.spi.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ValueJsonTest {
  private static final ObjectValue EVENT =
      ObjectValue.of("kind", Value.of("é\n<\""))
          .with("items", ListValue.of(Value.of(12), Value.of(true), ObjectValue.empty()));

  @Test
  void jsonIsOneLineInTheOrderOfMembers() {
    assertThat(EVENT.toJson()).isEqualTo("{\"kind\":\"é\\n\\u003c\\\"\",\"items\":[12,true,{}]}");
    assertThat(EVENT.toJsonBytes()).isEqualTo(EVENT.toJson().getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void prettyJsonIsIndented() {
    assertThat(EVENT.without("kind").toPrettyJson())
        .isEqualTo("{\n  \"items\": [\n    12,\n    true,\n    {}\n  ]\n}");
  }
}
