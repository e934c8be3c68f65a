package io.binnacle.settings.server;

import io.binnacle.apis.token.TokenSettings;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Reads from the configuration the options for service account tokens.
final class ServiceAccountTokenSettings {
  private static final Duration MIN_EXPIRATION = Duration.ofHours(1);
  private static final Duration MAX_EXPIRATION = Duration.ofSeconds(1L << 32);

  private ServiceAccountTokenSettings() {}

  /// @throws ConfigurationException naming the invalid setting
  static TokenSettings of(Configuration configuration) throws ConfigurationException {
    List<String> issuers = configuration.list(Setting.SERVICE_ACCOUNT_ISSUER);
    if (issuers.isEmpty()) {
      throw new ConfigurationException(
          configuration.sourceOf(Setting.SERVICE_ACCOUNT_ISSUER),
          "must specify at least one issuer");
    }
    Optional<String> duplicate =
        issuers.stream().filter(issuer -> Collections.frequency(issuers, issuer) > 1).findFirst();
    if (duplicate.isPresent()) {
      throw new ConfigurationException(
          configuration.sourceOf(Setting.SERVICE_ACCOUNT_ISSUER),
          "\"" + duplicate.get() + "\" is specified more than once");
    }
    List<String> audiences = configuration.list(Setting.API_AUDIENCES);
    return new TokenSettings(
        issuers,
        audiences.isEmpty() ? issuers : audiences,
        maxExpirationSeconds(configuration),
        jwksUri(configuration),
        configuration.isTrue(Setting.SERVICE_ACCOUNT_EXTEND_TOKEN_EXPIRATION));
  }

  private static Optional<String> jwksUri(Configuration configuration)
      throws ConfigurationException {
    String uri = configuration.text(Setting.SERVICE_ACCOUNT_JWKS_URI);
    if (!uri.isEmpty() && !uri.startsWith("https://")) {
      throw new ConfigurationException(
          configuration.sourceOf(Setting.SERVICE_ACCOUNT_JWKS_URI),
          "\"" + uri + "\" must start with https://");
    }
    return Optional.of(uri).filter(text -> !text.isEmpty());
  }

  private static long maxExpirationSeconds(Configuration configuration)
      throws ConfigurationException {
    Setting setting = Setting.SERVICE_ACCOUNT_MAX_TOKEN_EXPIRATION;
    Duration maxExpiration = configuration.duration(setting);
    if (maxExpiration.compareTo(MIN_EXPIRATION) < 0
        || maxExpiration.compareTo(MAX_EXPIRATION) > 0) {
      throw new ConfigurationException(
          configuration.sourceOf(setting), "must be at least 1h and at most 2^32 seconds");
    }
    return maxExpiration.toSeconds();
  }
}
