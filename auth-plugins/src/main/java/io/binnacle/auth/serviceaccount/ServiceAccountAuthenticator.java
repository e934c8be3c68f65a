package io.binnacle.auth.serviceaccount;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.auth.InvalidTokenException;
import io.binnacle.auth.TokenCacheKey;
import io.binnacle.auth.serviceaccount.TokenClaims.Reference;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates service accounts by their tokens: signature, audience and time must be valid, and
/// the objects that the token is bound to must still exist. As in kube-apiserver, a successful
/// result is cached for ten seconds. Thread-safe.
public final class ServiceAccountAuthenticator implements Authenticator {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceAccountAuthenticator.class);
  private static final String EXTRA_PREFIX = "authentication.kubernetes.io/";

  /// How far a time in a token may be off, because clocks differ.
  private static final Duration LEEWAY = Duration.ofMinutes(1);

  private static final Duration CACHE_DURATION = Duration.ofSeconds(10);
  private static final int MAX_CACHED_TOKENS = 4_096;

  /// The configuration; issuers, public keys and audiences come from the server.
  ///
  /// @param lookup whether a legacy token is valid only while its Secret still contains it
  public record Configuration(@Default("true") boolean lookup) {}

  private final TokenVerifier tokenVerifier;
  private final TokenBindingValidator bindingValidator;
  private final Optional<LegacyTokenValidator> legacyValidator;
  private final TokenMetrics metrics;
  private final Clock clock;

  /// The successful results.
  private final BoundedCache<String, CachedResult> cachedResults;

  /// @param trust the issuers, audiences and keys with which the token was verified
  /// @param validUntil counted from the start of the checks, and never after the token's expiry
  private record CachedResult(AuthenticationResult result, TokenTrust trust, Instant validUntil) {}

  /// @param legacyValidator checks the tokens in Secrets; empty if only their signature is checked
  ServiceAccountAuthenticator(
      TokenVerifier tokenVerifier,
      TokenBindingValidator bindingValidator,
      Optional<LegacyTokenValidator> legacyValidator,
      TokenMetrics metrics,
      Clock clock) {
    this.tokenVerifier = tokenVerifier;
    this.bindingValidator = bindingValidator;
    this.legacyValidator = legacyValidator;
    this.metrics = metrics;
    this.clock = clock;
    this.cachedResults = new BoundedCache<>(MAX_CACHED_TOKENS, clock, _ -> CACHE_DURATION);
  }

  public static ServiceAccountAuthenticator of(Configuration configuration, PluginContext context)
      throws SpiException {
    TokenMetrics metrics = TokenMetrics.of(context.kubernetesMeters());
    LegacyTokenValidator legacyValidator =
        new LegacyTokenValidator(
            context.objects(),
            context.clock(),
            (secret, day) -> label(context.client(), secret, day),
            metrics);
    return new ServiceAccountAuthenticator(
        new TokenVerifier(context::tokenTrust, context::externalTokenKeys),
        new TokenBindingValidator(context.objects(), context.clock()),
        configuration.lookup() ? Optional.of(legacyValidator) : Optional.empty(),
        metrics,
        context.clock());
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) throws SpiException {
    if (credentials.bearerToken().isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    String token = credentials.bearerToken().get();
    String key = TokenCacheKey.of(token, credentials.audiences());
    Instant now = clock.instant();
    TokenTrust trust = tokenVerifier.trust();
    Optional<CachedResult> cached =
        cachedResults
            .find(key)
            .filter(known -> known.trust().equals(trust) && now.isBefore(known.validUntil()));
    if (cached.isPresent()) {

      return cached.get().result();
    }
    try {
      Optional<TokenClaims> claims = tokenVerifier.verify(token);
      if (claims.isEmpty()) {
        return AuthenticationResult.noOpinion();
      }

      AuthenticationResult result =
          authenticate(claims.get(), token, credentials.audiences(), clock.instant());
      cachedResults.put(key, new CachedResult(result, trust, validUntil(claims.get(), now)));

      return result;
    } catch (InvalidTokenException invalid) {
      return new AuthenticationResult.Rejected(invalid.reason());
    }
  }

  private static Instant validUntil(TokenClaims claims, Instant now) {
    Instant latest = now.plus(CACHE_DURATION);
    return claims.expires().map(time -> time.plus(LEEWAY)).filter(latest::isAfter).orElse(latest);
  }

  private AuthenticationResult authenticate(
      TokenClaims claims, String token, Set<String> requestedAudiences, Instant now)
      throws InvalidTokenException, SpiException {
    TokenNotes notes = new TokenNotes();
    if (claims.audiences().isEmpty()) {
      notes.annotate("legacy-token", claims.userName());
      metrics.legacy().increment();
    }
    List<String> audiences = tokenVerifier.audiences(claims, requestedAudiences);
    if (claims.notBefore().filter(time -> now.plus(LEEWAY).isBefore(time)).isPresent()) {
      throw new InvalidTokenException("service account token is not valid yet");
    }
    if (claims.expires().filter(time -> now.minus(LEEWAY).isAfter(time)).isPresent()) {
      throw new InvalidTokenException("service account token has expired");
    }
    if (claims.issued().filter(time -> now.plus(LEEWAY).isBefore(time)).isPresent()) {
      throw new InvalidTokenException("service account token is issued in the future");
    }
    if (claims.legacySecret().isPresent()) {
      if (legacyValidator.isPresent()) {
        legacyValidator.get().check(claims, token, notes);
      }
    } else {
      bindingValidator.check(claims);
      if (claims.isPermanent() && legacyValidator.isPresent()) {
        // The controller of tokens put it into a Secret.
        legacyValidator.get().checkTokenInSecret(claims, notes);
      }
      reportAge(claims, now, notes);
    }
    return notes.resultFor(user(claims), HashTables.setOf(audiences));
  }

  /// Reports clients that use an outdated token. Projected tokens are valid for a year, because
  /// some clients read them only once.
  private void reportAge(TokenClaims claims, Instant now, TokenNotes notes) {
    if (claims.warnAfter().isEmpty()) {
      return;
    }
    Instant warnAfter = claims.warnAfter().get();
    if (now.isAfter(warnAfter)) {
      notes.annotate(
          "stale-token",
          "subject: "
              + claims.userName()
              + ", seconds after warning threshold: "
              + (now.getEpochSecond() - warnAfter.getEpochSecond()));
      metrics.stale().increment();
    } else {
      metrics.valid().increment();
    }
  }

  private static UserInfo user(TokenClaims claims) {
    Map<String, List<String>> extra = new TreeMap<>();
    claims.pod().ifPresent(pod -> add(extra, "pod", pod));
    claims.node().ifPresent(node -> add(extra, "node", node));
    if (!claims.id().isEmpty()) {
      extra.put(EXTRA_PREFIX + "credential-id", List.of("JTI=" + claims.id()));
    }
    String namespace = claims.namespace();
    return new UserInfo(
        claims.userName(),
        claims.account().uid(),
        List.of("system:serviceaccounts", "system:serviceaccounts:" + namespace),
        extra);
  }

  private static void add(Map<String, List<String>> extra, String kind, Reference reference) {
    extra.put(EXTRA_PREFIX + kind + "-name", List.of(reference.name()));
    if (!reference.uid().isEmpty()) {
      extra.put(EXTRA_PREFIX + kind + "-uid", List.of(reference.uid()));
    }
  }

  private static void label(ControllerClient client, ObjectKey secret, String day) {
    ObjectValue labels = ObjectValue.of(LegacyTokenValidator.LAST_USED, Value.of(day));
    try {
      client.patch(
          GroupVersionResource.core("secrets"),
          secret,
          "",
          Patch.merge(ObjectValue.of("metadata", ObjectValue.of("labels", labels))));
    } catch (SpiException e) {
      LOG.atWarn()
          .addKeyValue("secret", secret)
          .addKeyValue("reason", e.getMessage())
          .log("cannot label a Secret with the date its token was last used");
    }
  }
}
