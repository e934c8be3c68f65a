package io.binnacle.apimachinery.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ShapeCheckTest {
  @Test
  void limitsTheErrorsBelowALongKey() {
    ObjectValue wrong = ObjectValue.of("name", Value.of(1));
    ObjectValue item =
        ObjectValue.of("name", Value.of("n".repeat(1 << 20)))
            .with("items", new ListValue(Collections.nCopies(100_000, wrong)));
    ObjectValue thing =
        ObjectValue.of("apiVersion", Value.of("test/v1")).with("items", ListValue.of(item));

    String errors =
        ShapeCheck.SENT.errors(new Things().convert(thing, "test/v1").orElseThrow()).orElseThrow();

    assertThat(errors.length()).isBetween(3 << 20, 5 << 20);
  }
}
