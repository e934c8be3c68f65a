package io.binnacle.apimachinery.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetipAddressTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          255.249.0.10 => 255.249.0.10 => ``
          :: => :: => ``
          1:2:3:4:5:6:7:: => 1:2:3:4:5:6:7:0 => ``
          1:2:3:4:5:6:1.2.3.4 => 1:2:3:4:5:6:102:304 => ``
          ::ffff:1.2.3.4 => 1.2.3.4 => ``
          FE80::1%a%b => fe80::1 => a%b
          """)
  void readsTheAddressAndTheZone(String text, String address, String zone) throws Exception {
    NetipAddress parsed = NetipAddress.parse(text);
    assertThat(parsed.address()).hasToString(address);
    assertThat(parsed.zone()).isEqualTo(zone);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          localhost => unable to parse IP
          %eth0 => missing IPv6 address
          1.2.3 => IPv4 address too short
          1.2.3.4.5 => IPv4 address too long
          1.2.3.4. => IPv4 field must have at least one digit (at ".")
          1..3.4 => IPv4 field must have at least one digit (at ".3.4")
          1.02.3.4 => IPv4 field has octet with leading zero
          1.2.3.256 => IPv4 field has value >255
          1.2.3.4%eth0 => unexpected character (at "%eth0")
          fe80::1% => zone must be a non-empty string
          1:2:3 => address string too short
          :1 => each colon-separated field must have at least one digit (at ":1")
          1: => colon must be followed by more characters (at ":")
          12345:: => each group must have 4 or less digits (at "12345::")
          1:2x => unexpected character, want colon (at "x")
          1::2::3 => multiple :: in address (at ":3")
          1:2:3:4:5:6:7:8:9 => trailing garbage after address (at "9")
          1:2:3:4::5:6:7:8 => the :: must expand to at least one field of zeros
          1:2:1.2.3.4 => embedded IPv4 address must replace the final 2 fields of the address (at "1.2.3.4")
          ::2:3:4:5:6:7:8:1.2.3.4 => too many hex fields to fit an embedded IPv4 at the end of the address (at "1.2.3.4")
          ::ffff:1.2.3 => IPv4 address too short
          """)
  void reportsTheFirstMistake(String text, String error) {
    assertThatThrownBy(() -> NetipAddress.parse(text))
        .hasMessage("ParseAddr(\"%s\"): %s", text, error);
  }
}
