package io.binnacle.cli.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinTargetTest {
  @ParameterizedTest
  @CsvSource({
    "https://cp_1:6443/, https://cp_1:6443",
    "https://[fd00::1], https://[fd00::1]:443",
    "https://user@cp_1:6443,",
    "https://a:6443/api,",
    "https://a:65536,",
    "http://a,"
  })
  void aTargetIsAHostAndAPort(String text, String url) {
    assertThat(JoinTarget.parse(text).map(JoinTarget::url).orElse(null)).isEqualTo(url);
  }
}
