package io.binnacle.settings.server;

import static io.binnacle.settings.server.RealNodeSettingsTest.configuration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.httpserver.TlsPolicy;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.server.options.ResourceOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceAndTlsSettingsTest {
  @Test
  void theDefaultsOfTheFlagsAreThoseOfTheOptions() throws Exception {
    Configuration defaults = configuration("secure-port: 0");

    assertThat(ResourceSettings.of(defaults, List.of())).isEqualTo(ResourceOptions.DEFAULTS);
    assertThat(Setting.TLS.policy(defaults)).isEqualTo(TlsPolicy.DEFAULT);
  }

  @ParameterizedTest
  @CsvSource({
    "service-node-port-range, 2-1,          is not a range of ports",
    "event-ttl,               3651d,        must be at most 3650d",
    "tls-min-version,         TLSv1.3,      is not VersionTLS12 or VersionTLS13",
    "tls-cipher-suites,       '[TLS_.*]',   is not a cipher suite"
  })
  void anInvalidValueIsReportedWithItsKey(String key, String value, String error) {
    assertThatThrownBy(
            () -> {
              Configuration configuration = configuration(key + ": " + value);
              ResourceSettings.of(configuration, List.of());
              Setting.TLS.policy(configuration);
            })
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll(key, error);
  }
}
