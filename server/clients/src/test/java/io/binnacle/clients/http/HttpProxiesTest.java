package io.binnacle.clients.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpProxiesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                     | example.com      | true
          ''                     | localhost        | false
          ''                     | 127.1.2.3        | false
          ''                     | ::1              | false
          *                      | example.com      | false
          'a.org, Example.COM'   | example.com      | false
          example.com            | www.example.com  | false
          example.com            | myexample.com    | true
          .example.com           | example.com      | true
          *.example.com          | www.example.com  | false
          .svc                   | hooks.team.svc   | false
          example.com:443        | example.com      | false
          example.com:80         | example.com      | true
          :443                   | example.com      | true
          10.0.0.0/8             | 10.1.2.3         | false
          10.0.0.0/8             | 11.1.2.3         | true
          10.0.0.0/8             | example.com      | true
          fd00::/8               | fd00::1          | false
          fd00:0::1              | fd00::1          | false
          [fd00::1]:443          | fd00::1          | false
          10.1.2.3:80            | 10.1.2.3         | true
          .2.3                   | 10.1.2.3         | true
          """)
  void appliesNoProxy(String noProxy, String host, boolean isProxied) {
    HttpProxies proxies = new HttpProxies(Map.of("HTTPS_PROXY", "proxy", "no_proxy", noProxy));

    assertThat(proxies.route(true, InetSocketAddress.createUnresolved(host, 443)).isPresent())
        .isEqualTo(isProxied);
  }

  @Test
  void eachSchemeHasItsVariableAndUpperCaseWins() throws Exception {
    HttpProxies proxies =
        new HttpProxies(Map.of("HTTPS_PROXY", "upper:3128", "https_proxy", "http://lower"));
    InetSocketAddress server = InetSocketAddress.createUnresolved("example.com", 443);

    assertThat(proxies.route(true, server).orElseThrow().proxyAddress())
        .isEqualTo(InetSocketAddress.createUnresolved("upper", 3128));
    assertThat(proxies.route(false, server)).isEmpty();
  }
}
