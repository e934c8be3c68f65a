package io.binnacle.auth.serviceaccount;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.binnacle.authz.TestContext;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceAccountAuthenticatorTest {
  private static final String ISSUER = "https://issuer";
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final KeyPair KEY = pair();

  private final Map<String, ObjectValue> objects = new HashMap<>();
  private Instant now = NOW;
  private Duration lookupTime = Duration.ZERO;

  private static KeyPair pair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private final class Objects implements ObjectReader {
    @Override
    public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
      now = now.plus(lookupTime);
      return Optional.ofNullable(objects.get(resource.resource() + "/" + key.name()));
    }

    @Override
    public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
      return new ArrayList<>(objects.values());
    }

    @Override
    public Following follow(GroupVersionResource resource, Observer observer) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Following followBeforeResponse(GroupVersionResource resource, Observer observer) {
      return follow(resource, observer);
    }
  }

  private final class Time extends Clock {
    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }

    @Override
    public Instant instant() {
      return now;
    }
  }

  private void object(String resource, String name, String uid) {
    objects.put(
        resource + "/" + name,
        ObjectValue.of(
            "metadata", ObjectValue.builder().put("name", name).put("uid", uid).build()));
  }

  private final List<String> used = new ArrayList<>();

  private final TestContext context = new TestContext();
  private final List<PublicKey> trustedKeys = new ArrayList<>(List.of(KEY.getPublic()));

  private ServiceAccountAuthenticator authenticator() throws SpiException {
    TokenMetrics metrics = TokenMetrics.of(context.meters());
    return new ServiceAccountAuthenticator(
        new TokenVerifier(
            () -> new TokenTrust(List.of(ISSUER), List.of("api"), List.copyOf(trustedKeys)),
            _ -> List.of()),
        new TokenBindingValidator(new Objects(), new Time()),
        Optional.of(
            new LegacyTokenValidator(
                new Objects(),
                new Time(),
                (secret, day) -> used.add(secret.name() + " " + day),
                metrics)),
        metrics,
        new Time());
  }

  /// Authenticates twice, and returns what the second request gets from the cache: warnings as they
  /// are, annotations with their keys.
  private List<String> notes(String token) throws SpiException {
    ServiceAccountAuthenticator authenticator = authenticator();
    authenticator.authenticate(credentials(token));
    if (!(authenticator.authenticate(credentials(token))
        instanceof AuthenticationResult.Authenticated cached)) {
      return List.of();
    }
    List<String> notes = new ArrayList<>();
    new TreeMap<>(cached.auditAnnotations()).forEach((key, value) -> notes.add(key + "=" + value));
    notes.addAll(cached.warnings());
    return notes;
  }

  private Map<String, Integer> counted() {
    Map<String, Integer> counted = new TreeMap<>();
    context.counters().forEach((name, count) -> counted.put(name.strip(), (int) count.sum()));
    return counted;
  }

  private static AuthenticationResult ask(
      ServiceAccountAuthenticator authenticator, String token, String... audiences)
      throws SpiException {
    return authenticator.authenticate(credentials(token, audiences));
  }

  private static Credentials credentials(String token, String... audiences) {
    return new Credentials(
        Optional.of(token),
        List.of(),
        Map.of(),
        InetAddress.getLoopbackAddress(),
        Set.of(audiences));
  }

  private static Map<String, Object> reference(String name, String uid) {
    return Map.of("name", name, "uid", uid);
  }

  private static JWTClaimsSet.Builder claims(Map<String, Object> bound) {
    Map<String, Object> kubernetes = new HashMap<>(bound);
    kubernetes.put("namespace", "ns");
    kubernetes.put("serviceaccount", reference("sa", "u1"));
    return new JWTClaimsSet.Builder()
        .issuer(ISSUER)
        .subject("system:serviceaccount:ns:sa")
        .audience(List.of("api", "other"))
        .jwtID("id")
        .issueTime(Date.from(NOW))
        .notBeforeTime(Date.from(NOW))
        .expirationTime(Date.from(NOW.plusSeconds(3600)))
        .claim("kubernetes.io", kubernetes);
  }

  private static String signed(JWTClaimsSet claims, KeyPair key) {
    try {
      SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims);
      token.sign(new ECDSASigner((ECPrivateKey) key.getPrivate()));
      return token.serialize();
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String token(Map<String, Object> bound) {
    return signed(claims(bound).build(), KEY);
  }

  @Test
  void tokenIdentifiesServiceAccountAndBoundObjects() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    object("pods", "p", "u2");

    AuthenticationResult.Authenticated found =
        (AuthenticationResult.Authenticated)
            ask(
                authenticator(),
                token(Map.of("pod", reference("p", "u2"), "node", reference("n", "u3"))));

    assertThat(found.audiences()).containsExactly("api");
    assertThat(found.user().name()).isEqualTo("system:serviceaccount:ns:sa");
    assertThat(found.user().uid()).isEqualTo("u1");
    assertThat(found.user().groups())
        .containsExactly("system:serviceaccounts", "system:serviceaccounts:ns");
    assertThat(found.user().extra())
        .isEqualTo(
            Map.of(
                "authentication.kubernetes.io/credential-id", List.of("JTI=id"),
                "authentication.kubernetes.io/pod-name", List.of("p"),
                "authentication.kubernetes.io/pod-uid", List.of("u2"),
                "authentication.kubernetes.io/node-name", List.of("n"),
                "authentication.kubernetes.io/node-uid", List.of("u3")));
  }

  @Test
  void theTokenOfAnotherIssuerIsForAnotherAuthenticator() throws SpiException {
    String foreign = signed(claims(Map.of()).issuer("https://other").build(), KEY);

    assertThat(ask(authenticator(), foreign)).isEqualTo(AuthenticationResult.noOpinion());
    assertThat(ask(authenticator(), "no token")).isEqualTo(AuthenticationResult.noOpinion());
  }

  @Test
  void aTokenWhoseHeaderIsNullIsForAnotherAuthenticator() throws SpiException {
    assertThat(ask(authenticator(), "bnVsbA.e30.YQ")).isEqualTo(AuthenticationResult.noOpinion());
  }

  @Test
  void aTokenHasOnlyOneValidSpelling() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    String token = token(Map.of());

    assertThat(ask(authenticator(), token + "\n"))
        .isInstanceOf(AuthenticationResult.Authenticated.class);
    assertThat(ask(authenticator(), token + "==")).isEqualTo(AuthenticationResult.noOpinion());
    assertThat(ask(authenticator(), token + "!")).isEqualTo(AuthenticationResult.noOpinion());
  }

  @Test
  void aReviewForAnotherAudienceDoesNotValidateAToken() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    ServiceAccountAuthenticator authenticator = authenticator();
    String token = signed(claims(Map.of()).audience("vault").build(), KEY);

    assertThat(ask(authenticator, token, "vault"))
        .isInstanceOf(AuthenticationResult.Authenticated.class);
    assertThat(ask(authenticator, token + "\0vault")).isEqualTo(AuthenticationResult.noOpinion());
  }

  @Test
  void aForgedTokenIsRejected() throws SpiException {
    object("serviceaccounts", "sa", "u1");

    assertThat(ask(authenticator(), signed(claims(Map.of()).build(), pair())))
        .isEqualTo(
            new AuthenticationResult.Rejected("go-jose/go-jose: error in cryptographic primitive"));
  }

  @Test
  void tokenIsValidUntilItsKeyIsRemoved() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    ServiceAccountAuthenticator authenticator = authenticator();
    KeyPair added = pair();
    String old = token(Map.of());
    String renewed = signed(claims(Map.of()).build(), added);
    assertThat(ask(authenticator, old)).isInstanceOf(AuthenticationResult.Authenticated.class);

    trustedKeys.add(added.getPublic());
    assertThat(ask(authenticator, old)).isInstanceOf(AuthenticationResult.Authenticated.class);
    assertThat(ask(authenticator, renewed)).isInstanceOf(AuthenticationResult.Authenticated.class);

    trustedKeys.removeFirst();
    assertThat(ask(authenticator, old)).isInstanceOf(AuthenticationResult.Rejected.class);
    assertThat(ask(authenticator, renewed)).isInstanceOf(AuthenticationResult.Authenticated.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-3600 | service account token is not valid yet",
        "3661 | service account token has expired",
      })
  void rejectsTokenOutsideItsValidityPeriod(long later, String why) throws SpiException {
    object("serviceaccounts", "sa", "u1");
    now = NOW.plusSeconds(later);

    assertThat(ask(authenticator(), token(Map.of())))
        .isEqualTo(new AuthenticationResult.Rejected(why));
  }

  @Test
  void tokenIsValidOnlyForItsAudiences() throws SpiException {
    object("serviceaccounts", "sa", "u1");

    assertThat(ask(authenticator(), token(Map.of()), "other", "third"))
        .isInstanceOfSatisfying(
            AuthenticationResult.Authenticated.class,
            found -> assertThat(found.audiences()).containsExactly("other"));
    assertThat(ask(authenticator(), token(Map.of()), "third"))
        .isEqualTo(
            new AuthenticationResult.Rejected(
                "token audiences [\"api\" \"other\"] is invalid for the target audiences"
                    + " [\"third\"]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "serviceaccounts | sa | | serviceaccounts \"sa\" not found",
        "serviceaccounts | sa | new | service account UID (new) does not match claim (u1)",
        "pods | x | | service account token has been invalidated",
        "pods | x | new | pod UID (new) does not match service account pod ref claim (u2)",
        "secrets | x | | service account token has been invalidated",
        "secrets | x | new | secret UID (new) does not match service account secret ref claim (u2)",
        "nodes | x | | service account token has been invalidated",
        "nodes | x | new | node UID (new) does not match service account node ref claim (u2)",
      })
  void rejectsTokenWhoseBoundObjectIsGone(
      String resource, String name, @org.jspecify.annotations.Nullable String uid, String why)
      throws SpiException {
    object("serviceaccounts", "sa", "u1");
    String kind = resource.substring(0, resource.length() - 1);
    String token =
        kind.equals("serviceaccount") ? token(Map.of()) : token(Map.of(kind, reference("x", "u2")));
    if (uid == null) {
      objects.remove(resource + "/" + name);
    } else {
      object(resource, name, uid);
    }

    assertThat(ask(authenticator(), token)).isEqualTo(new AuthenticationResult.Rejected(why));
  }

  @Test
  void revalidatesTokenAfterTenSeconds() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    ServiceAccountAuthenticator authenticator = authenticator();
    String token = token(Map.of());
    assertThat(ask(authenticator, token)).isInstanceOf(AuthenticationResult.Authenticated.class);
    objects.clear();

    now = NOW.plus(Duration.ofSeconds(9));
    assertThat(ask(authenticator, token)).isInstanceOf(AuthenticationResult.Authenticated.class);
    now = NOW.plus(Duration.ofSeconds(10));
    assertThat(ask(authenticator, token)).isInstanceOf(AuthenticationResult.Rejected.class);
  }

  @Test
  void slowChecksDoNotExtendTheCachedResult() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    ServiceAccountAuthenticator authenticator = authenticator();
    String token = token(Map.of());
    lookupTime = Duration.ofSeconds(10);
    assertThat(ask(authenticator, token)).isInstanceOf(AuthenticationResult.Authenticated.class);
    objects.clear();
    assertThat(ask(authenticator, token)).isInstanceOf(AuthenticationResult.Rejected.class);
  }

  @Test
  void cachedResultExpiresWithTheToken() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    ServiceAccountAuthenticator authenticator = authenticator();
    String token = token(Map.of());
    now = NOW.plusSeconds(3659);
    assertThat(ask(authenticator, token)).isInstanceOf(AuthenticationResult.Authenticated.class);
    now = NOW.plusSeconds(3661);
    assertThat(ask(authenticator, token)).isInstanceOf(AuthenticationResult.Rejected.class);
  }

  private static JWTClaimsSet.Builder legacyClaims() {
    return new JWTClaimsSet.Builder()
        .issuer("kubernetes/serviceaccount")
        .subject("system:serviceaccount:ns:sa")
        .claim("kubernetes.io/serviceaccount/namespace", "ns")
        .claim("kubernetes.io/serviceaccount/secret.name", "sa-token")
        .claim("kubernetes.io/serviceaccount/service-account.name", "sa")
        .claim("kubernetes.io/serviceaccount/service-account.uid", "u1");
  }

  private void legacySecret(String token, String label) {
    objects.put(
        "secrets/sa-token",
        ObjectValue.empty()
            .withAt(Value.of("today"), "metadata", "labels", label)
            .withAt(
                Value.of(
                    Base64.getEncoder().encodeToString(token.getBytes(StandardCharsets.UTF_8))),
                "data",
                "token"));
  }

  @Test
  void acceptsLegacyTokenThatMatchesItsSecret() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    String token = signed(legacyClaims().build(), KEY);
    legacySecret(token, "any");

    assertThat(ask(authenticator(), token))
        .isEqualTo(
            new AuthenticationResult.Authenticated(
                new UserInfo(
                    "system:serviceaccount:ns:sa",
                    "u1",
                    List.of("system:serviceaccounts", "system:serviceaccounts:ns"),
                    Map.of()),
                Set.of("api"),
                List.of(),
                Map.of(
                    "authentication.k8s.io/legacy-token",
                    "system:serviceaccount:ns:sa",
                    "authentication.k8s.io/legacy-token-manual-secret",
                    "sa-token")));
    assertThat(used).containsExactly("sa-token 2026-01-01");
  }

  @Test
  void aTokenThatItsSecretDoesNotHaveIsRejected() throws SpiException {
    String token = signed(legacyClaims().build(), KEY);
    String other = signed(legacyClaims().subject("system:serviceaccount:ns:admin").build(), KEY);

    assertThat(ask(authenticator(), token))
        .isEqualTo(new AuthenticationResult.Rejected("Token has been invalidated"));
    legacySecret("another", "any");
    assertThat(ask(authenticator(), token))
        .isEqualTo(new AuthenticationResult.Rejected("Token does not match server's copy"));
    legacySecret(token, "any");
    assertThat(ask(authenticator(), token))
        .isEqualTo(new AuthenticationResult.Rejected("serviceaccounts \"sa\" not found"));
    object("serviceaccounts", "sa", "u2");
    assertThat(ask(authenticator(), token))
        .isEqualTo(
            new AuthenticationResult.Rejected("ServiceAccount UID (u2) does not match claim (u1)"));
    object("serviceaccounts", "sa", "u1");
    legacySecret(token, "kubernetes.io/legacy-token-invalid-since");
    assertThat(ask(authenticator(), token)).isInstanceOf(AuthenticationResult.Rejected.class);
    assertThat(ask(authenticator(), other))
        .isEqualTo(new AuthenticationResult.Rejected("sub claim is invalid"));
  }

  @Test
  void auditsAndCountsLegacyTokens() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    String token = signed(legacyClaims().build(), KEY);
    legacySecret(token, "any");

    assertThat(notes(token))
        .containsExactly(
            "authentication.k8s.io/legacy-token=system:serviceaccount:ns:sa",
            "authentication.k8s.io/legacy-token-manual-secret=sa-token");
    objects.computeIfPresent(
        "serviceaccounts/sa",
        (_, account) ->
            account.with("secrets", ListValue.of(ObjectValue.of("name", Value.of("sa-token")))));
    assertThat(notes(token))
        .containsExactly(
            "authentication.k8s.io/legacy-token=system:serviceaccount:ns:sa",
            "authentication.k8s.io/legacy-token-autogenerated-secret=sa-token",
            "Use tokens from the TokenRequest API or manually created secret-based tokens instead"
                + " of auto-generated secret-based tokens.");
    legacySecret(token, "kubernetes.io/legacy-token-invalid-since");
    assertThat(notes(token)).isEmpty();
    assertThat(counted())
        .isEqualTo(
            Map.of(
                "serviceaccount_legacy_tokens", 4,
                "serviceaccount_legacy_manual_token_uses", 1,
                "serviceaccount_legacy_auto_token_uses", 1,
                "serviceaccount_invalid_legacy_auto_token_uses", 2));
  }

  /// As this server's own controller makes it.
  @Test
  void aPermanentTokenIsTrackedToo() throws SpiException {
    object("serviceaccounts", "sa", "u1");
    object("secrets", "own", "u3");
    String token =
        signed(
            claims(Map.of("secret", reference("own", "u3")))
                .audience(List.of())
                .expirationTime(null)
                .build(),
            KEY);

    assertThat(notes(token))
        .containsExactly(
            "authentication.k8s.io/legacy-token=system:serviceaccount:ns:sa",
            "authentication.k8s.io/legacy-token-manual-secret=own");
    assertThat(used).containsExactly("own 2026-01-01");
    objects.computeIfPresent(
        "secrets/own",
        (_, secret) ->
            secret.withAt(
                Value.of("2026-01-01"),
                "metadata",
                "labels",
                "kubernetes.io/legacy-token-invalid-since"));
    assertThat(ask(authenticator(), token))
        .isInstanceOfSatisfying(
            AuthenticationResult.Rejected.class,
            rejected -> assertThat(rejected.reason()).contains("has been marked invalid"));
  }

  @Test
  void auditsAndCountsStaleTokens() throws SpiException {
    object("serviceaccounts", "sa", "u1");

    assertThat(notes(token(Map.of("warnafter", NOW.getEpochSecond() - 30))))
        .containsExactly(
            "authentication.k8s.io/stale-token=subject: system:serviceaccount:ns:sa,"
                + " seconds after warning threshold: 30");
    assertThat(notes(token(Map.of("warnafter", NOW.getEpochSecond() + 30)))).isEmpty();
    assertThat(notes(token(Map.of()))).isEmpty();
    assertThat(counted())
        .isEqualTo(Map.of("serviceaccount_stale_tokens", 1, "serviceaccount_valid_tokens", 1));
  }
}
