package io.binnacle.apimachinery.address;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressNotationTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.0/24, true",
    "192.0.2.0/33, false",
    "192.0.256.0/24, false",
    "192.0.2/24, false",
    "::ffff:192.0.2.0/120, false",
    "2001:db8::/32, false"
  })
  void anIpv4RangeHasOnlyOneNotation(String text, boolean isValid) {
    assertThat(Cidr.parseIpv4(text).isPresent()).isEqualTo(isValid);
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.1, true",
    "999.1, true",
    "2001:db8::1, true",
    "1.example, false",
    "'', false"
  })
  void aNumericHostIsNoDnsName(String host, boolean isNumeric) {
    assertThat(HostName.isNumeric(host)).isEqualTo(isNumeric);
  }
}
