package io.binnacle.servertests.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.auth.oidc.OidcAuthenticator;
import io.binnacle.auth.oidc.OidcConfiguration;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.FULL)
class OidcAuthenticatorTest {
  @TempDir private static Path directory;
  private static TestProvider provider;
  private static ECKey firstKey;

  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.now(Clock.systemUTC()));
  private final Metrics metrics = new Metrics();

  @BeforeAll
  static void startProvider() throws Exception {
    provider = new TestProvider(directory.resolve("provider"));
    firstKey = provider.key();
  }

  @AfterAll
  static void stopProvider() {
    provider.close();
  }

  @BeforeEach
  void restoreKey() {
    provider.rotate(firstKey);
  }

  private Clock clock() {
    return new Clock() {
      @Override
      public ZoneOffset getZone() {
        return ZoneOffset.UTC;
      }

      @Override
      public Clock withZone(ZoneId zone) {
        return this;
      }

      @Override
      public Instant instant() {
        return now.get();
      }
    };
  }

  private Authenticator start(String jwt) throws Exception {
    Path file = directory.resolve("authentication.yaml");
    Files.writeString(
        file,
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: AuthenticationConfiguration
        jwt:
        - issuer:
            url: %s
            audiences: [kubernetes]
            certificateAuthority: |
              %s
        """
                .formatted(
                    provider.issuer(), provider.authority().strip().replace("\n", "\n      "))
            + jwt.indent(2));
    Authenticator authenticator = create(file);
    int requestsBefore = provider.requests.size();
    ((Lifecycle) authenticator).start();
    // The tests share the provider, so this request must not arrive during a later one.
    Polling.eventually(() -> provider.requests.size() >= requestsBefore + 1);
    return authenticator;
  }

  private Authenticator create(Path file) throws Exception {
    return new OidcAuthenticator(
        new OidcConfiguration(
            Optional.of(file),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            "sub",
            "",
            "",
            "",
            List.of("RS256"),
            Map.of()),
        new TestContext(clock(), metrics));
  }

  private Authenticator start() throws Exception {
    return start("claimMappings: {username: {claim: sub, prefix: 'p:'}}");
  }

  private JWTClaimsSet.Builder claims() {
    return new JWTClaimsSet.Builder()
        .issuer(provider.issuer())
        .subject("jane")
        .audience("kubernetes")
        .issueTime(Date.from(now.get()))
        .expirationTime(Date.from(now.get().plusSeconds(60)));
  }

  private static AuthenticationResult authenticate(Authenticator authenticator, String token)
      throws Exception {
    return authenticator.authenticate(
        new Credentials(
            Optional.of(token), List.of(), Map.of(), InetAddress.getLoopbackAddress(), Set.of()));
  }

  private static String reason(AuthenticationResult result) {
    assertThat(result).isInstanceOf(AuthenticationResult.Rejected.class);
    return ((AuthenticationResult.Rejected) result).reason();
  }

  private static UserInfo user(AuthenticationResult result) {
    assertThat(result).isInstanceOf(AuthenticationResult.Authenticated.class);
    return ((AuthenticationResult.Authenticated) result).user();
  }

  @Test
  void readsOnlyTheDiscoveryDocumentBeforeTheFirstToken() throws Exception {
    provider.requests.clear();
    start();

    assertThat(provider.requests).singleElement().asString().contains("openid-configuration");
  }

  @Test
  void reportsTheHashOfItsConfigurationFile() throws Exception {
    start();

    String hash = Sha256.hex(Files.readAllBytes(directory.resolve("authentication.yaml")));
    assertThat(new String(metrics.scrape(), StandardCharsets.UTF_8).lines())
        .filteredOn(
            line -> line.startsWith("apiserver_authentication_config_controller_last_config_info"))
        .singleElement()
        .asString()
        .contains("hash=\"sha256:" + hash);
  }

  @Test
  void mapsClaimsToAUser() throws Exception {
    Authenticator authenticator =
        start(
            """
            claimMappings:
              username: {expression: "claims.sub + '@' + claims.org.name"}
              groups: {expression: "claims.roles.split(',')"}
              uid: {claim: uid}
              extra: [{key: example.com/level, valueExpression: "string(claims.level)"}]
            claimValidationRules:
            - {claim: hd, requiredValue: example.com}
            - {expression: claims.level > 2, message: too low}
            userValidationRules:
            - {expression: "!user.username.startsWith('system:')", message: reserved}
            """);
    JWTClaimsSet.Builder claims =
        claims()
            .claim("org", Map.of("name", "west"))
            .claim("roles", "devs,ops")
            .claim("uid", "u-1")
            .claim("hd", "example.com")
            .claim("level", 3)
            .jwtID("7");

    assertThat(user(authenticate(authenticator, TestProvider.sign(firstKey, claims.build()))))
        .isEqualTo(
            new UserInfo(
                "jane@west",
                "u-1",
                List.of("devs", "ops"),
                Map.of(
                    "authentication.kubernetes.io/credential-id", List.of("JTI=7"),
                    "example.com/level", List.of("3"))));
    assertThat(
            reason(
                authenticate(
                    authenticator, TestProvider.sign(firstKey, claims.claim("level", 2).build()))))
        .isEqualTo(
            "oidc: error evaluating claim validation expression: validation expression"
                + " 'claims.level > 2' failed: too low");
    assertThat(
            reason(
                authenticate(
                    authenticator,
                    TestProvider.sign(
                        firstKey, claims.claim("level", 3).subject("system:x").build()))))
        .endsWith("failed: reserved");
    assertThat(
            reason(
                authenticate(
                    authenticator, TestProvider.sign(firstKey, claims.claim("hd", "x").build()))))
        .isEqualTo("oidc: required claim hd value does not match. Got = x, want = example.com");
  }

  @Test
  void readsNullAmongTheGroupsAsAnEmptyName() throws Exception {
    Authenticator authenticator =
        start(
            """
            claimMappings:
              username: {claim: sub, prefix: ""}
              groups: {claim: groups, prefix: "id:"}
            """);
    String token =
        TestProvider.sign(firstKey, claims().claim("groups", Arrays.asList("devs", null)).build());

    assertThat(user(authenticate(authenticator, token)).groups()).containsExactly("id:devs", "id:");
  }

  /// Groups too many for a token lie at another address, in a token of their own.
  @Test
  void readsGroupsFromDistributedClaims() throws Exception {
    Authenticator authenticator =
        start(
            """
            claimMappings:
              username: {claim: sub, prefix: ""}
              groups: {claim: groups, prefix: "id:"}
            """);
    Map<String, Object> source =
        Map.of("endpoint", provider.issuer() + "/groups", "access_token", "secret");
    String token =
        TestProvider.sign(
            firstKey,
            claims()
                .claim("_claim_names", Map.of("groups", "directory"))
                .claim("_claim_sources", Map.of("directory", source))
                .build());
    String groups = "/groups Bearer secret";

    provider.answers.put(
        groups,
        TestProvider.sign(firstKey, claims().claim("groups", List.of("devs", "ops")).build()));
    assertThat(user(authenticate(authenticator, token)))
        .isEqualTo(new UserInfo("jane", "", List.of("id:devs", "id:ops"), Map.of()));

    provider.answers.put(groups, TestProvider.sign(firstKey, claims().build()));
    assertThat(reason(authenticate(authenticator, token)))
        .startsWith("oidc: could not expand distributed claims: ")
        .endsWith("did not contain claim: groups");

    ECKey stranger = TestProvider.newKey("first");
    provider.answers.put(
        groups, TestProvider.sign(stranger, claims().claim("groups", List.of("ops")).build()));
    assertThat(reason(authenticate(authenticator, token)))
        .contains("failed to verify id token signature");

    // A token that has the claim itself is not looked up.
    String own =
        TestProvider.sign(
            firstKey,
            claims()
                .claim("groups", List.of("own"))
                .claim("_claim_names", Map.of("groups", "directory"))
                .claim("_claim_sources", Map.of("directory", source))
                .build());
    assertThat(user(authenticate(authenticator, own)).groups()).containsExactly("id:own");
  }

  @Test
  void rejectsForgedTokens() throws Exception {
    Authenticator authenticator = start();
    String good = TestProvider.sign(firstKey, claims().build());
    assertThat(user(authenticate(authenticator, good)).name()).isEqualTo("p:jane");

    // Whoever knows the public key could have made this signature.
    SignedJWT confused = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims().build());
    confused.sign(new MACSigner(firstKey.toECPublicKey().getEncoded()));
    assertThat(reason(authenticate(authenticator, confused.serialize())))
        .startsWith("oidc: verify token: oidc: id token signed with unsupported algorithm");
    String unsigned = new PlainJWT(claims().build()).serialize();
    assertThat(authenticate(authenticator, unsigned)).isEqualTo(AuthenticationResult.noOpinion());
    assertThat(authenticate(authenticator, good.substring(0, good.lastIndexOf('.') + 1)))
        .isNotInstanceOf(AuthenticationResult.Authenticated.class);
    ECKey stranger = TestProvider.newKey("first");
    assertThat(reason(authenticate(authenticator, TestProvider.sign(stranger, claims().build()))))
        .endsWith("failed to verify id token signature");
  }

  @Test
  void rejectsTokensForOthersAndOfOtherTimes() throws Exception {
    Authenticator authenticator = start();
    Date past = Date.from(now.get().minusSeconds(2));
    Date future = Date.from(now.get().plusSeconds(90));

    assertThat(
            reason(
                authenticate(
                    authenticator,
                    TestProvider.sign(firstKey, claims().audience("other").build()))))
        .isEqualTo(
            "oidc: verify token: oidc: expected audience in [\"kubernetes\"] got [\"other\"]");
    assertThat(
            reason(
                authenticate(
                    authenticator,
                    TestProvider.sign(firstKey, claims().expirationTime(past).build()))))
        .contains("token is expired");
    assertThat(
            reason(
                authenticate(
                    authenticator,
                    TestProvider.sign(firstKey, claims().expirationTime(null).build()))))
        .contains("token is expired");
    assertThat(
            reason(
                authenticate(
                    authenticator,
                    TestProvider.sign(firstKey, claims().notBeforeTime(future).build()))))
        .contains("before the nbf (not before) time");
    assertThat(
            authenticate(
                authenticator,
                TestProvider.sign(firstKey, claims().issuer("https://other").build())))
        .isEqualTo(AuthenticationResult.noOpinion());
  }

  @Test
  void followsTheKeysOfTheProvider() throws Exception {
    Authenticator authenticator = start();
    ECKey second = TestProvider.newKey("second");
    String before =
        TestProvider.sign(
            firstKey, claims().expirationTime(Date.from(now.get().plusSeconds(3600))).build());
    String after = TestProvider.sign(second, claims().build());
    assertThat(user(authenticate(authenticator, before)).name()).isEqualTo("p:jane");

    provider.rotate(second);
    now.updateAndGet(time -> time.plusSeconds(2));
    assertThat(user(authenticate(authenticator, after)).name()).isEqualTo("p:jane");
    assertThat(reason(authenticate(authenticator, before))).contains("failed to verify");

    // Invalid tokens do not make the server ask the provider more than once a second.
    int asked = provider.requests.size();
    for (int i = 0; i < 5; i++) {
      authenticate(authenticator, before);
    }
    assertThat(provider.requests).hasSize(asked);
  }

  @Test
  void endsTrustInKeysThatTheProviderHasWithdrawn() throws Exception {
    Authenticator authenticator = start();
    String token =
        TestProvider.sign(
            firstKey, claims().expirationTime(Date.from(now.get().plusSeconds(3600))).build());
    assertThat(user(authenticate(authenticator, token)).name()).isEqualTo("p:jane");

    provider.rotate(TestProvider.newKey("other"));
    now.updateAndGet(time -> time.plus(Duration.ofMinutes(11)));

    Polling.eventually(
        () -> authenticate(authenticator, token) instanceof AuthenticationResult.Rejected);
    assertThat(reason(authenticate(authenticator, token))).contains("failed to verify");
  }

  @Test
  void usesCachedKeysWhileTheProviderHangs() throws Exception {
    Authenticator authenticator = start();
    String token =
        TestProvider.sign(
            firstKey, claims().expirationTime(Date.from(now.get().plusSeconds(3600))).build());
    assertThat(user(authenticate(authenticator, token)).name()).isEqualTo("p:jane");

    provider.outageEnd = new CompletableFuture<>();
    provider.rotate(TestProvider.newKey("other"));
    int requestsBefore = provider.requests.size();
    try {
      for (int i = 0; i < 3; i++) {
        now.updateAndGet(time -> time.plus(Duration.ofMinutes(6)));
        assertThat(user(authenticate(authenticator, token)).name()).isEqualTo("p:jane");
      }
      Polling.eventually(() -> provider.requests.size() > requestsBefore);
      assertThat(provider.requests).as("one refresh serves all").hasSize(requestsBefore + 1);
    } finally {
      provider.outageEnd.complete(true);
    }
    Polling.eventually(
        () -> authenticate(authenticator, token) instanceof AuthenticationResult.Rejected);
  }

  /// @param rule a claim validation rule
  /// @param members the claims other than `iss`, `email` and, if missing here, `aud` and `exp`
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true                                        | "email_verified":true           | true
          true                                        | "email_verified":null           | false
          claims.?checked.orValue(true) == true       | "checked":null                  | false
          'kubernetes' in claims.aud                  | "aud":["kubernetes"]            | true
          sets.equivalent(claims.aud, ['kubernetes']) | "aud":["kubernetes"]            | true
          claims.aud == 'kubernetes'                  | "aud":"kubernetes"              | true
          claims.roles == null                        | "roles":null                    | true
          claims.org.level == 2.0                     | "org":{"level":1,"level":2}     | true
          true                                        | "jti":7                         | true
          claims.exp == '9999999999'                  | "exp":"9999999999"              | true
          claims.exp == 9999999999.5                  | "exp":9999999999.5              | true
          true                                        | "iat":"1","nbf":null,"sub":null | true
          true                                        | "exp":"1"                       | false
          true                                        | "exp":null                      | false
          true                                        | "exp":"never"                   | false
          true                                        | "exp":1e30                      | false
          true                                        | "nbf":"9999999999"              | false
          true                                        | "nbf":[]                        | false
          true                                        | "iat":true                      | false
          true                                        | "sub":7                         | false
          true                                        | "nonce":7                       | false
          true                                        | "aud":["kubernetes",7]          | false
          """)
  void readsClaimsAsTheTokenHasThem(String rule, String members, boolean isAccepted)
      throws Exception {
    Authenticator authenticator =
        start(
            """
            claimMappings:
              username: {claim: email, prefix: ""}
              groups: {expression: "claims.?roles.orValue([])"}
            claimValidationRules: [{expression: "%s"}]
            """
                .formatted(rule));
    String payload =
        "{\"iss\":\"%s\",\"email\":\"a@example.com\",%s%s%s}"
            .formatted(
                provider.issuer(),
                members.contains("\"aud\"") ? "" : "\"aud\":\"kubernetes\",",
                members.contains("\"exp\"") ? "" : "\"exp\":9999999999,",
                members);
    assertThat(authenticate(authenticator, TestProvider.sign(firstKey, payload)))
        .isInstanceOf(
            isAccepted
                ? AuthenticationResult.Authenticated.class
                : AuthenticationResult.Rejected.class);
  }

  /// The messages are those of kube-apiserver, from `recorder`.
  @Test
  void rejectsWrongConfigurations() throws Exception {
    List<String> documents = List.of(resource("configurations.yaml").split("\n---\n", -1));
    List<Value> expected =
        ((ListValue) YamlReader.parse(resource("configurations.json")).value()).items();
    assertThat(documents).hasSameSizeAs(expected);
    Path file = directory.resolve("wrong.yaml");
    for (int i = 0; i < documents.size(); i++) {
      Files.writeString(file, documents.get(i));
      String message = "ok";
      try {
        ((Checkable) create(file)).check();
      } catch (SpiException e) {
        message =
            String.valueOf(e.getMessage())
                .replace(file + ": invalid authentication configuration: ", "");
      }
      assertThat(message).isEqualTo(((TextValue) expected.get(i)).text());
    }
  }

  private static String resource(String name) throws Exception {
    try (InputStream in = OidcAuthenticatorTest.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void rejectsFieldsThatDoNotExist() {
    assertThatThrownBy(
            () -> start("claimMapping: {username: {claim: sub}}\nclaimMappings: {groups: 7}"))
        .hasMessageEndingWith(
            "strict decoding error: unknown field \"jwt[0].claimMapping\", field"
                + " \"jwt[0].claimMappings.groups\" must be a map");
  }
}
