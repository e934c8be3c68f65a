package io.binnacle.apimachinery.error;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GoIntegerTest {
  @Test
  void acceptsSignsButOnlyAsciiDigits() {
    assertThat(GoInteger.parse("+4")).contains(4L);
    assertThat(GoInteger.parse("-9223372036854775808")).contains(Long.MIN_VALUE);
    assertThat(GoInteger.parse("٣")).isEmpty();
    assertThat(GoInteger.error("7")).isEmpty();
  }

  @Test
  void errorsHaveGosMessages() {
    assertThat(GoInteger.error("9223372036854775808"))
        .contains("strconv.ParseInt: parsing \"9223372036854775808\": value out of range");
    assertThat(GoInteger.error("1e3"))
        .contains("strconv.ParseInt: parsing \"1e3\": invalid syntax");
  }
}
