package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.options.CertificateOptions;
import io.binnacle.options.CertificateOptions.KeyPairPaths;
import io.binnacle.options.CertificateOptions.NamedCertificate;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads from the configuration the options for the administrator's own certificates and keys.
final class CertificateSettings {
  private CertificateSettings() {}

  /// @throws ConfigurationException naming the setting that is missing or invalid
  static CertificateOptions of(Configuration configuration) throws ConfigurationException {
    return new CertificateOptions(
        configuration.path(Setting.CLIENT_CA_FILE),
        pair(configuration, Setting.TLS_CERT_FILE, Setting.TLS_PRIVATE_KEY_FILE),
        namedCertificates(configuration),
        configuration.path(Setting.SERVICE_ACCOUNT_SIGNING_KEY_FILE),
        configuration.paths(Setting.SERVICE_ACCOUNT_KEY_FILE));
  }

  /// Returns the files of a certificate and its key, which must be configured together.
  static Optional<KeyPairPaths> pair(
      Configuration configuration, Setting<Path> certificateSetting, Setting<Path> keySetting)
      throws ConfigurationException {
    Optional<Path> certificate = configuration.path(certificateSetting);
    Optional<Path> key = configuration.path(keySetting);
    if (certificate.isPresent() != key.isPresent()) {
      throw new ConfigurationException(
          configuration.sourceOf(certificate.isPresent() ? keySetting : certificateSetting),
          "a certificate and its key must be specified together");
    }
    return certificate.map(file -> new KeyPairPaths(file, key.orElseThrow()));
  }

  private static List<NamedCertificate> namedCertificates(Configuration configuration)
      throws ConfigurationException {
    List<NamedCertificate> certificates = new ArrayList<>();
    for (String value : configuration.list(Setting.TLS_SNI_CERT_KEY)) {
      int colon = value.indexOf(':');
      String[] files = (colon < 0 ? value : value.substring(0, colon)).split(",", -1);
      List<String> names =
          colon < 0 ? List.of() : Setting.Kind.LIST.split(value.substring(colon + 1));
      if (files.length != 2 || (colon >= 0 && names.isEmpty())) {
        throw configuration.error(
            Setting.TLS_SNI_CERT_KEY, "\"" + value + "\" is not CERT,KEY or CERT,KEY:NAME,NAME");
      }
      certificates.add(
          new NamedCertificate(
              new KeyPairPaths(
                  configuration.parsePath(Setting.TLS_SNI_CERT_KEY, files[0].strip()),
                  configuration.parsePath(Setting.TLS_SNI_CERT_KEY, files[1].strip())),
              names));
    }
    return certificates;
  }
}
