package io.binnacle.auth.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An OIDC provider and its signing keys. The keys are read for the first token, and for a token
/// that none of them has signed. Old keys are refreshed in the background, so that revoked keys
/// expire and a provider that hangs does not delay valid tokens. Thread-safe.
final class Provider {
  private static final Logger LOG = LoggerFactory.getLogger(Provider.class);
  private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";

  /// A token starts a refresh of keys that have this age.
  private static final Duration REFRESH_AGE = Duration.ofMinutes(5);

  /// Keys reach this age if no tokens came or the provider is down. Tokens then wait for the
  /// refresh, but only during its first [#REFRESH_GRACE], and not after a failed read.
  private static final Duration KEY_LIFETIME = Duration.ofMinutes(10);

  private static final Duration REFRESH_GRACE = Duration.ofMillis(500);

  /// The minimum time between two reads of the keys, so that invalid tokens do not cause many.
  private static final Duration MIN_READ_INTERVAL = Duration.ofSeconds(1);

  private final String issuer;
  private final String discoveryUrl;
  private final ProviderClient client;
  private final Clock clock;
  private final Optional<IssuerMetrics> issuerMetrics;
  private volatile KeySet current = new KeySet(List.of(), Instant.MIN);

  /// The read that is in progress, or else the last one. Guarded by this.
  private Read latestRead =
      new Read(CompletableFuture.completedFuture(current), Deadline.after(Duration.ZERO));

  /// When the last read ended.
  private volatile Instant lastRead = Instant.MIN;

  private volatile boolean lastReadFailed;

  /// The URL of the keys (`jwks_uri`); empty until it is read from the discovery document.
  private volatile String keysUrl = "";

  /// @param grace until when tokens that have old keys wait for this read
  private record Read(Future<KeySet> result, Deadline grace) {}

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

  /// Starts to read the discovery document, as Kubernetes does at startup. If that fails, the first
  /// token tries again.
  void startDiscovery() {
    var _ =
        ProviderClient.start(
            () -> {
              keysUrl = discover();
              return keysUrl;
            });
  }

  /// Returns the cached keys, and starts a refresh if they are old.
  ///
  /// @throws SpiException when the keys cannot be read and none are cached
  KeySet keys() throws SpiException {
    KeySet cached = current;
    Instant now = clock.instant();
    if (now.minus(REFRESH_AGE).isBefore(cached.readAt())) {
      return cached;
    }
    if (cached.keys().isEmpty()) {
      return refresh(cached);
    }
    Read read = startRead();
    if (lastReadFailed || now.minus(KEY_LIFETIME).isBefore(cached.readAt())) {
      return cached;
    }
    try {
      return read.result().get(read.grace().remaining().toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException unavailable) {
      return cached;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return cached;
    }
  }

  /// Waits for newer keys than `cached`. Returns the same ones if they were read just now.
  KeySet refresh(KeySet cached) throws SpiException {
    KeySet newest = current;
    return newest.readAt().isAfter(cached.readAt())
        ? newest
        : ProviderClient.await(
            startRead().result(), discoveryUrl, ProviderClient.TIMEOUT.multipliedBy(2));
  }

  /// Starts a read, unless one is in progress or has just ended, and returns the latest read.
  private synchronized Read startRead() {
    if (latestRead.result().isDone()
        && !clock.instant().minus(MIN_READ_INTERVAL).isBefore(lastRead)) {
      latestRead =
          new Read(ProviderClient.start(this::readAndRecord), Deadline.after(REFRESH_GRACE));
    }
    return latestRead;
  }

  private KeySet readAndRecord() throws SpiException {
    try {
      current = read();
      lastReadFailed = false;
      return current;
    } catch (SpiException e) {
      lastReadFailed = true;
      keysUrl = ""; // It may have moved.
      if (!current.keys().isEmpty()) {
        LOG.atWarn()
            .addKeyValue("issuer", issuer)
            .addKeyValue("reason", e.getMessage())
            .log("cannot read the keys of an OIDC provider; still using its previous keys");
      }
      throw e;
    } finally {
      lastRead = clock.instant();
      issuerMetrics.ifPresent(metrics -> metrics.recordKeys(!lastReadFailed, lastRead));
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
