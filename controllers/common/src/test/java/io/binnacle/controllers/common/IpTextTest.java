package io.binnacle.controllers.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IpTextTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.1,                192.0.2.1",
    "2001:DB8:0::0001,         2001:db8::1",
    "2001:db8:0:1:0:0:0:1,     2001:db8:0:1::1",
    "2001:0:0:1:0:0:0:0,       2001:0:0:1::",
    "2001:0:0:1:0:0:1:1,       2001::1:0:0:1:1",
    "1:0:2:3:4:5:6:7,          1:0:2:3:4:5:6:7",
    "::,                       ::",
    "::1,                      ::1",
    "::ffff:1.2.3.4,           ::ffff:1.2.3.4",
    "not:an:address,           not:an:address",
  })
  void isCanonical(String address, String canonical) {
    assertThat(IpText.canonical(address)).isEqualTo(canonical);
  }
}
