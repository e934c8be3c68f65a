package io.binnacle.settings.server;

import io.binnacle.httpserver.TlsPolicy;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads the TLS versions and cipher suites of the API port from the configuration.
final class TlsSettings {
  /// The suites that kube-apiserver knows. Hardening guides list some that are never offered here.
  private static final Pattern SUITE =
      Pattern.compile(
          """
          TLS_(AES_128_GCM_SHA256 | AES_256_GCM_SHA384 | CHACHA20_POLY1305_SHA256)
          | TLS_(ECDHE_ECDSA | ECDHE_RSA | RSA)_WITH_
            (AES_128_GCM_SHA256 | AES_256_GCM_SHA384 | AES_128_CBC_SHA256 | AES_(128|256)_CBC_SHA
              | RC4_128_SHA)
          | TLS_ECDHE_(ECDSA | RSA)_WITH_CHACHA20_POLY1305(_SHA256)?
          | TLS_(ECDHE_RSA | RSA)_WITH_3DES_EDE_CBC_SHA
          """,
          Pattern.COMMENTS);

  private TlsSettings() {}

  static TlsPolicy of(Configuration configuration) throws ConfigurationException {
    String version = configuration.get(Setting.TLS_MIN_VERSION);
    Set<String> suites = new HashSet<>();
    for (String suite : configuration.list(Setting.TLS_CIPHER_SUITES)) {
      if (!SUITE.matcher(suite).matches()) {
        throw configuration.error(
            Setting.TLS_CIPHER_SUITES,
            "\""
                + suite
                + "\" is not a cipher suite such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
      }
      // Go has short aliases for these names.
      suites.add(suite.endsWith("_POLY1305") ? suite + "_SHA256" : suite);
    }
    return new TlsPolicy(!version.equals("VersionTLS13"), suites);
  }
}
