package io.binnacle.spi.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class QuantitySyntaxTest {
  private static final Pattern GRAMMAR =
      Pattern.compile("[+-]?(\\d+(\\.\\d*)?|\\.\\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\\d+)?");

  @Test
  void acceptsExactlyTheGrammar() {
    compareFrom("");
  }

  private static void compareFrom(String text) {
    assertThat(Quantity.parse(text).isPresent())
        .as(text)
        .isEqualTo(GRAMMAR.matcher(text).matches());
    if (text.length() < 4) {
      "09+-.eEiKkm ٣".chars().forEach(c -> compareFrom(text + (char) c));
    }
  }
}
