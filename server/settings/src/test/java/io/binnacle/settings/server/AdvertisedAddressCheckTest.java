package io.binnacle.settings.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdvertisedAddressCheckTest {
  private static Optional<IpAddress> resolve(String host) {
    return IpAddress.parse(host.equals("debian") ? "127.0.1.1" : host);
  }

  private static String outcome(String yaml, String host, boolean realNodes) throws Exception {
    Configuration configuration =
        RealNodeSettingsTest.configuration(yaml + ", real-nodes: " + realNodes);
    try {
      return new AdvertisedAddressCheck(configuration, AdvertisedAddressCheckTest::resolve)
          .check(host)
          .map(_ -> "warning")
          .orElse("fine");
    } catch (ConfigurationException e) {
      return "error";
    }
  }

  @ParameterizedTest
  @CsvSource({
    // bind address, --advertise-address, resulting host, dual-stack, usual, with real nodes
    "0.0.0.0, '', 10.0.0.1, false, fine, fine",
    "::, '', 10.0.0.1, true, fine, fine",
    "0.0.0.0, '', 127.0.0.1, false, warning, error",
    "0.0.0.0, debian, debian, false, warning, error",
    "10.0.0.1, 127.0.0.1, 127.0.0.1, false, warning, error",
    "0.0.0.0, unknown, unknown, false, warning, error",
    "127.0.0.1, '', 127.0.0.1, false, fine, warning",
    "::1, '', ::1, false, fine, warning",
    "::, fd77::5, fd77::5, false, error, error",
    "::, fd77::5, fd77::5, true, warning, error",
    "fd77::5, '', fd77::5, false, warning, error"
  })
  void reportsAddressesThatPodsCannotUse(
      String bind, String advertise, String host, boolean dualStack, String usual, String real)
      throws Exception {
    String yaml =
        "bind-address: '%s', advertise-address: '%s', service-cluster-ip-range: '10.96.0.0/16%s'"
            .formatted(bind, advertise, dualStack ? ",fd00::/112" : "");

    assertThat(outcome(yaml, host, /* realNodes= */ false)).isEqualTo(usual);
    assertThat(outcome(yaml, host, /* realNodes= */ true)).isEqualTo(real);
  }

  @ParameterizedTest
  @CsvSource({
    "fd00::/112,                 fd77::5,  fine",
    "'fd00::/112,10.96.0.0/16',  fd77::5,  fine",
    "'fd00::/112,10.96.0.0/16',  10.0.0.1, warning",
    "fd00::/112,                 10.0.0.1, error"
  })
  void anIpv6ClusterNeedsAnIpv6Address(String ranges, String host, String expected)
      throws Exception {
    String yaml =
        "bind-address: '::', advertise-address: '%s', service-cluster-ip-range: '%s'"
            .formatted(host, ranges);
    assertThat(outcome(yaml, host, /* realNodes= */ false)).isEqualTo(expected);
  }
}
