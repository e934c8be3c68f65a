package io.binnacle.settings.server;

import io.binnacle.apis.token.TokenSettings;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Reads from the configuration the options for service account tokens.
final class ServiceAccountTokenSettings {
  private ServiceAccountTokenSettings() {}

  /// @throws ConfigurationException naming the invalid setting
  static TokenSettings of(Configuration configuration) throws ConfigurationException {
    List<String> issuers = configuration.get(Setting.SERVICE_ACCOUNT_ISSUER);
    Optional<String> duplicate =
        issuers.stream().filter(issuer -> Collections.frequency(issuers, issuer) > 1).findFirst();
    if (duplicate.isPresent()) {
      throw configuration.error(
          Setting.SERVICE_ACCOUNT_ISSUER,
          "\"" + duplicate.get() + "\" is specified more than once");
    }
    List<String> audiences = configuration.list(Setting.API_AUDIENCES);
    return new TokenSettings(
        issuers,
        audiences.isEmpty() ? issuers : audiences,
        configuration.get(Setting.SERVICE_ACCOUNT_MAX_TOKEN_EXPIRATION).toSeconds(),
        jwksUri(configuration),
        configuration.isTrue(Setting.SERVICE_ACCOUNT_EXTEND_TOKEN_EXPIRATION));
  }

  private static Optional<String> jwksUri(Configuration configuration)
      throws ConfigurationException {
    String uri = configuration.text(Setting.SERVICE_ACCOUNT_JWKS_URI);
    if (!uri.isEmpty() && !uri.startsWith("https://")) {
      throw configuration.error(
          Setting.SERVICE_ACCOUNT_JWKS_URI, "\"" + uri + "\" must start with https://");
    }
    return Optional.of(uri).filter(text -> !text.isEmpty());
  }
}
