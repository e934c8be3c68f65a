package io.binnacle.apimachinery.address;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostAndPortTest {
  @ParameterizedTest
  @CsvSource({
    "10.0.0.1, 10.0.0.1:2380",
    "10.0.0.1:7, 10.0.0.1:7",
    "a.example.com, a.example.com:2380",
    "a.example.com:65535, a.example.com:65535",
    "fd00::1, [fd00::1]:2380",
    "[fd00::1], [fd00::1]:2380",
    "[fd00::1]:7, [fd00::1]:7"
  })
  void thePortIsOptional(String text, String address) {
    assertThat(HostAndPort.parse(text, 2380).map(HostAndPort::text)).contains(address);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ":7",
        "a:",
        "a:0",
        "a:65536",
        "a:99999999999",
        "https://a:7",
        "a b",
        "[]:7",
        "0.0.0.0",
        "[::]:7"
      })
  void otherTextsAreNoAddresses(String text) {
    assertThat(HostAndPort.parse(text, 2380)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "https://cp_1:6443/path?a=b, cp_1:6443",
    "https://user@cp_1, cp_1:443",
    "https://a.example.com., a.example.com.:443",
    "https://0.0.0.0:7, 0.0.0.0:7",
    "https://[fd00::1]:7, [fd00::1]:7",
    "https://a:0,",
    "https://a:65536,",
    "https://a:99999999999,",
    "https://a:x,",
    "https://:7,",
    "a:7,"
  })
  void aUrlHasAHostAndAPort(String url, String address) {
    assertThat(HostAndPort.ofHttpsUrl(url).map(HostAndPort::text).orElse(null)).isEqualTo(address);
  }
}
