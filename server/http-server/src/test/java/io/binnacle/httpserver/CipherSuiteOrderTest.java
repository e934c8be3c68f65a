package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CipherSuiteOrderTest {
  private static final String AES_256 = "TLS_AES_256_GCM_SHA384";
  private static final List<String> SUITES =
      List.of(
          AES_256,
          "TLS_DHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_DHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_AES_128_GCM_SHA256",
          "TLS_CHACHA20_POLY1305_SHA256");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "'mixed mode, sharing', TLS_AES_128_GCM_SHA256",
    "'mixed mode, emulated-client, sharing', TLS_CHACHA20_POLY1305_SHA256"
  })
  void theCheapestCipherForTheJvmComesFirst(String jvmInfo, String first) {
    assertThat(SUITES.stream().sorted(CipherSuiteOrder.of(jvmInfo))).startsWith(first, AES_256);
  }

  @Test
  void theServerChoosesAmongWhatTheClientOffers() throws Exception {
    String cheapest =
        Collections.min(SUITES, CipherSuiteOrder.of(System.getProperty("java.vm.info", "")));
    try (ServedFixture served = new ServedFixture(directory, 1, _ -> ServedFixture.text(""))) {
      assertThat(negotiated(served, SUITES)).isEqualTo(cheapest);
      assertThat(negotiated(served, List.of(AES_256))).isEqualTo(AES_256);
    }
  }

  private static String negotiated(ServedFixture served, List<String> offered) throws Exception {
    try (SSLSocket socket = served.socket()) {
      socket.setEnabledCipherSuites(offered.toArray(String[]::new));
      return socket.getSession().getCipherSuite();
    }
  }
}
