package io.binnacle.apimachinery.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IpAddressTest {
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
    "::ffff:1.2.3.4,           1.2.3.4",
    "not:an:address,",
    "000000255.0.01.0,         255.0.1.0",
    "0000000255.0.0.0,",
    "1.2.3.256,",
    "1.2.3,",
    "1.2.3.,",
    "1..3.4,",
    "1.2.3.4.5,",
    "1.2.3.+4,",
    "1.2.3.٤,",
  })
  void isCanonical(String address, String canonical) {
    assertThat(IpAddress.parse(address).map(IpAddress::toString))
        .isEqualTo(Optional.ofNullable(canonical));
  }
}
