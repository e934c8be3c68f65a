package io.binnacle.controllers.hollownode;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {

  @Test
  void addressesAreCountedFromTheNetwork() {
    AddressRange range = AddressRange.parse("10.244.3.77/22").orElseThrow();
    assertThat(range.size()).isEqualTo(1024);
    assertThat(range.address(2)).isEqualTo("10.244.0.2");
    assertThat(range.address(300)).isEqualTo("10.244.1.44");
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1", "fd00::/127", "10.0.0.0/31", "10.0.0.0/x", "a/8"})
  void otherTextsAreNoRanges(String text) {
    assertThat(AddressRange.parse(text)).isEmpty();
  }

  @Test
  void aDualStackPoolKeepsItsOrder() {
    assertThat(AddressRange.parseAll("fd00::/48,10.0.0.0/8"))
        .extracting(range -> range.address(300))
        .containsExactly("fd00::12c", "10.0.1.44");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10.0.0.0/8,", "10.0.0.0/8,11.0.0.0/8", "10.0.0.0/8,fd00::/64,x"})
  void aPoolHasOneRangeForEachFamily(String text) {
    assertThat(AddressRange.parseAll(text)).isEmpty();
  }
}
