package io.binnacle.auth.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.binnacle.spi.SpiException;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An OpenID provider and its signing keys. The keys are read for the first token, for a token that
/// none of them has signed, and every ten minutes, so that revoked keys are not trusted for longer.
/// Thread-safe.
final class Provider {
  private static final Logger LOG = LoggerFactory.getLogger(Provider.class);
  private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";
  private static final Duration KEY_LIFETIME = Duration.ofMinutes(10);

  /// The minimum time between two reads of the keys, so that invalid tokens do not cause many.
  private static final Duration MIN_READ_INTERVAL = Duration.ofSeconds(1);

  private final String issuer;
  private final String discoveryUrl;
  private final ProviderClient client;
  private final Clock clock;
  private final Optional<IssuerMetrics> issuerMetrics;
  private volatile KeySet current = new KeySet(List.of(), Instant.MIN);

  /// The time of the last read, and its error. Guarded by this.
  private Instant lastRead = Instant.MIN;

  private Optional<SpiException> lastFailure = Optional.empty();

  /// The URL of the keys (`jwks_uri`); empty until it is read from the discovery document. Guarded
  /// by this.
  private String keysUrl = "";

  /// @param readAt when the keys were read
  record KeySet(List<JWK> keys, Instant readAt) {}

  /// @param discoveryUrl the URL of the discovery document; empty for the standard path below the
  ///   issuer
  /// @param issuerMetrics records the reads of keys; empty for none
  Provider(
      String issuer,
      String discoveryUrl,
      ProviderClient client,
      Clock clock,
      Optional<IssuerMetrics> issuerMetrics) {
    this.issuer = issuer;
    this.discoveryUrl =
        discoveryUrl.isEmpty()
            ? (issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer)
                + DISCOVERY_PATH
            : discoveryUrl;
    this.client = client;
    this.clock = clock;
    this.issuerMetrics = issuerMetrics;
  }

  /// Returns the cached keys, or reads them if they are too old.
  ///
  /// @throws SpiException when the keys cannot be read and none are cached
  KeySet keys() throws SpiException {
    KeySet cached = current;
    if (clock.instant().minus(KEY_LIFETIME).isBefore(cached.readAt())) {
      return cached;
    }
    try {
      return refresh(cached);
    } catch (SpiException e) {
      if (cached.keys().isEmpty()) {
        throw e;
      }
      LOG.atWarn()
          .addKeyValue("issuer", issuer)
          .addKeyValue("reason", e.getMessage())
          .log("cannot read the keys of an OpenID provider; still using its previous keys");
      return cached;
    }
  }

  /// Returns newer keys than `cached`. Returns the same ones if they were read just now.
  synchronized KeySet refresh(KeySet cached) throws SpiException {
    Instant now = clock.instant();
    if (current.readAt().isAfter(cached.readAt())) {
      return current;
    }
    if (now.minus(MIN_READ_INTERVAL).isBefore(lastRead)) {
      if (lastFailure.isPresent()) {
        throw lastFailure.get();
      }
      return current;
    }
    try {
      current = read();
      lastFailure = Optional.empty();
      return current;
    } catch (SpiException e) {
      lastFailure = Optional.of(e);
      keysUrl = ""; // It may have moved.
      throw e;
    } finally {
      lastRead = clock.instant();
      issuerMetrics.ifPresent(metrics -> metrics.recordKeys(lastFailure.isEmpty(), lastRead));
    }
  }

  private KeySet read() throws SpiException {
    if (keysUrl.isEmpty()) {
      keysUrl = discover();
    }
    String document = client.get(keysUrl, "");
    try {
      KeySet read = new KeySet(parseKeys(document), clock.instant());
      issuerMetrics.ifPresent(metrics -> metrics.setKeySet(document));
      return read;
    } catch (ParseException e) {
      throw ProviderClient.failure(keysUrl, "failed to decode keys: " + e.getMessage());
    }
  }

  private static List<JWK> parseKeys(String document) throws ParseException {
    Map<String, Object> keySet = parseObject(document);
    if (keySet.get("keys") instanceof List<?> keys && keys.stream().anyMatch(Objects::isNull)) {
      // The library would throw a `NullPointerException`.
      throw new ParseException("a key is null", 0);
    }
    return List.copyOf(JWKSet.parse(keySet).getKeys());
  }

  private static Map<String, Object> parseObject(String document) throws ParseException {
    Map<String, Object> object = JSONObjectUtils.parse(document);
    if (object == null) {
      throw new ParseException("the document is null", 0);
    }
    return object;
  }

  private String discover() throws SpiException {
    Map<String, Object> document;
    try {
      document = parseObject(client.get(discoveryUrl, ""));
    } catch (ParseException e) {
      throw ProviderClient.failure(
          discoveryUrl, "failed to decode provider discovery object: " + e.getMessage());
    }
    if (!issuer.equals(document.get("issuer"))) {
      throw ProviderClient.failure(
          discoveryUrl,
          "issuer did not match the issuer returned by provider, expected \""
              + issuer
              + "\" got \""
              + document.get("issuer")
              + "\"");
    }
    if (document.get("jwks_uri") instanceof String url && !url.isEmpty()) {
      return url;
    }
    throw ProviderClient.failure(discoveryUrl, "provider did not return JWKS URL");
  }
}
