package io.binnacle.backend.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberCheckTest {
  @ParameterizedTest
  @CsvSource({
    "3.4.37, false",
    "3.5.12, false",
    "3.5.13, true",
    "3.6.0-rc.1, true",
    "3.10.0, true",
    "4.0.0, true",
    "unknown, false"
  })
  void versionsAreComparedByTheirNumbers(String version, boolean isSupported) {
    assertThat(MemberCheck.isSupported(version)).isEqualTo(isSupported);
  }
}
