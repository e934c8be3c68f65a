package io.binnacle.kernel.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.request.RequestNotes;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthorizationHeader;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthenticationChainTest {
  private static final Authenticator SILENT = credentials -> AuthenticationResult.noOpinion();
  private static final Authenticator REJECTING =
      credentials -> new AuthenticationResult.Rejected("forged");
  private static final Authenticator FAILING =
      credentials -> {
        throw new SpiException(ErrorKind.UNAVAILABLE, "DOWN", "the directory is down");
      };
  private static final Authenticator ANONYMOUS =
      credentials ->
          new AuthenticationResult.Authenticated(
              UserInfo.of("system:anonymous", "system:unauthenticated"));

  private static Authenticator knowing(UserInfo user) {
    return credentials -> new AuthenticationResult.Authenticated(user);
  }

  private static RawRequest request(Map<String, List<String>> headers) {
    return request(headers, List.of());
  }

  private static RawRequest request(
      Map<String, List<String>> headers, List<X509Certificate> certificates) {
    return new RawRequest(
        "GET",
        "/",
        Query.none(),
        new Headers(headers),
        RequestBody.none(),
        InetAddress.getLoopbackAddress(),
        certificates);
  }

  private static UserInfo authenticate(
      Map<String, List<String>> headers, Authenticator... authenticators) {
    return new AuthenticationChain(
            TestVerifiers.TRUST_NONE, List.of(authenticators), List.of("api"))
        .authenticate(request(headers), new RequestNotes());
  }

  private static Status refusal(
      Map<String, List<String>> headers, Authenticator... authenticators) {
    return catchThrowableOfType(ApiException.class, () -> authenticate(headers, authenticators))
        .status();
  }

  @Test
  void theFirstAuthenticatorThatAcceptsDecides() {
    UserInfo user =
        authenticate(
            Map.of(),
            SILENT,
            REJECTING,
            FAILING,
            knowing(UserInfo.of("first", "g")),
            knowing(UserInfo.of("second")));
    assertThat(user).isEqualTo(UserInfo.of("first", "g", "system:authenticated"));
  }

  @Test
  void theAuthenticatedGroupIsAddedOnce() {
    UserInfo user = UserInfo.of("u", "system:authenticated", "g");
    assertThat(authenticate(Map.of(), knowing(user))).isEqualTo(user);
  }

  @Test
  void unknownCredentialsAreUnauthorized() {
    for (Status status :
        List.of(
            refusal(Map.of()),
            refusal(Map.of(), SILENT),
            refusal(Map.of(), REJECTING),
            refusal(Map.of(), FAILING))) {
      assertThat(status).isEqualTo(Status.failure(401, "Unauthorized", "Unauthorized"));
    }
  }

  @Test
  void missingCredentialsAreAnonymousButInvalidOnesAreNot() {
    assertThat(authenticate(Map.of(), SILENT, ANONYMOUS))
        .isEqualTo(UserInfo.of("system:anonymous", "system:unauthenticated"));
    assertThat(refusal(Map.of(), REJECTING, ANONYMOUS).code()).isEqualTo(401);
    assertThat(refusal(Map.of(), FAILING, ANONYMOUS).code()).isEqualTo(401);
    assertThat(
            refusal(Map.of("Authorization", List.of("Bearer unknown")), SILENT, ANONYMOUS).code())
        .isEqualTo(401);
  }

  @Test
  void aStoreFailureDuringAuthenticationIsRetryable() {
    ApiException unserved = ApiErrors.unavailable("the store is unavailable: no leader", 1);
    Authenticator reading =
        credentials -> {
          throw new SpiException(ErrorKind.UNAVAILABLE, "NOT_READY", "no", unserved);
        };
    assertThat(refusal(Map.of(), reading)).isSameAs(unserved.status());
    assertThat(refusal(Map.of(), reading, ANONYMOUS)).isSameAs(unserved.status());
    assertThat(authenticate(Map.of(), reading, knowing(UserInfo.of("u"))).name()).isEqualTo("u");
  }

  private static Optional<String> token(Map<String, List<String>> headers) {
    List<Credentials> seen = new ArrayList<>();
    Authenticator looking =
        credentials -> {
          seen.add(credentials);
          return new AuthenticationResult.Authenticated(UserInfo.of("u"));
        };
    authenticate(headers, looking);
    assertThat(seen.getFirst().headers()).doesNotContainKey("authorization");
    assertThat(seen.getFirst().toString()).doesNotContain("s3cret");
    return seen.getFirst().bearerToken();
  }

  @ParameterizedTest
  @CsvSource({
    "Bearer s3cret,s3cret",
    "bearer s3cret,s3cret",
    "BEARER   s3cret  ,s3cret",
    "Bearer,",
    "Bearer ,",
    "Basic s3cret,",
    "s3cret,",
  })
  void tokensComeFromTheAuthorizationHeader(String header, String expected) {
    assertThat(token(Map.of("Authorization", List.of(header))))
        .isEqualTo(Optional.ofNullable(expected));
  }

  /// Authenticates a WebSocket request. The only valid token is `good`, in base64 `Z29vZA`.
  ///
  /// @param protocols `TOKEN.` stands for the prefix of a token
  /// @return the name of the user, or the status code
  private static String webSocketUser(String protocols, Map<String, List<String>> otherHeaders) {
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("Connection", List.of("keep-alive, Upgrade"));
    headers.put("Upgrade", List.of("WebSocket"));
    headers.put(
        "Sec-WebSocket-Protocol",
        List.of(protocols.replace("TOKEN.", "base64url.bearer.authorization.k8s.io.")));
    headers.putAll(otherHeaders);
    Authenticator byToken =
        credentials ->
            credentials.bearerToken().filter(token -> token.startsWith("good")).isPresent()
                ? new AuthenticationResult.Authenticated(UserInfo.of("u"))
                : AuthenticationResult.noOpinion();
    try {
      return authenticate(headers, byToken, ANONYMOUS).name();
    } catch (ApiException e) {
      return Integer.toString(e.status().code());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'v5, TOKEN.Z29vZA', u",
    "v5, system:anonymous",
    "'v5, TOKEN.', system:anonymous",
    "TOKEN.Z29vZA, 401",
    "'v5, TOKEN.Z29vZA, TOKEN.Z29vZA', 401",
    "'v5, TOKEN.Z29vZA==', 401",
    "'v5, TOKEN.!!', 401",
    "'v5, TOKEN.Z29vZP8', 401", // not UTF-8
  })
  void tokensComeFromTheProtocolsOfAWebSocket(String protocols, String expected) {
    assertThat(webSocketUser(protocols, Map.of())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "Upgrade, SPDY/3.1, Z29vZA, system:anonymous",
    "Connection, close, Z29vZA, system:anonymous",
    "Authorization, Basic YTpi, Z29vZA, u",
    "Authorization, Bearer bad, Z29vZA, u",
    "Authorization, Bearer good, !!, u",
  })
  void aProtocolTokenNeedsAnUpgradeAndComesAfterTheHeader(
      String header, String value, String token, String expected) {
    assertThat(webSocketUser("v5, TOKEN." + token, Map.of(header, List.of(value))))
        .isEqualTo(expected);
  }

  private static Authenticator forAudiences(String user, String... audiences) {
    return _ -> new AuthenticationResult.Authenticated(UserInfo.of(user), Set.of(audiences));
  }

  @Test
  void credentialsForAnotherAudienceAreUnauthorized() {
    assertThat(refusal(Map.of(), forAudiences("u", "vault"), ANONYMOUS).code()).isEqualTo(401);
    assertThat(authenticate(Map.of(), forAudiences("u", "vault", "api")).name()).isEqualTo("u");
  }

  /// Credentials without audiences, such as static tokens, are only valid for the API server.
  @Test
  void aReviewSkipsAuthenticatorsWhoseResultIsForAnotherAudience() {
    AuthenticationChain chain =
        new AuthenticationChain(
            TestVerifiers.TRUST_NONE,
            List.of(
                forAudiences("static"),
                forAudiences("mesh", "mesh"),
                forAudiences("u", "vault", "x")),
            List.of("api"));
    Credentials credentials =
        new Credentials(
            Optional.of("t"),
            List.of(),
            Map.of(),
            InetAddress.getLoopbackAddress(),
            Set.of("vault"));
    assertThat(chain.tryAuthenticate(credentials, new RequestNotes(), _ -> {}))
        .contains(
            new AuthenticationResult.Authenticated(
                UserInfo.of("u", "system:authenticated"), Set.of("vault")));
  }

  @Test
  void authenticatorsOfOtherSchemesSeeTheHeader() {
    List<Optional<AuthorizationHeader>> seen = new ArrayList<>();
    Authenticator looking =
        credentials -> {
          seen.add(credentials.authorization());
          return new AuthenticationResult.Authenticated(UserInfo.of("u"));
        };
    for (String header : List.of("Basic  YTpi ", "Negotiate", " ")) {
      authenticate(Map.of("Authorization", List.of(header)), looking);
    }
    assertThat(seen)
        .containsExactly(
            Optional.of(new AuthorizationHeader("Basic", "YTpi")),
            Optional.of(new AuthorizationHeader("Negotiate", "")),
            Optional.empty());
  }

  @Test
  void credentialHeadersAreRemoved() {
    Authenticator proxied =
        new Authenticator() {
          @Override
          public AuthenticationResult authenticate(Credentials credentials) {
            return AuthenticationResult.noOpinion();
          }

          @Override
          public Set<String> credentialHeaders() {
            return Set.of("x-user", "x-extra-*");
          }
        };
    RawRequest request =
        request(
            Map.of(
                "Authorization", List.of("Bearer t"),
                "X-Remote-User", List.of("admin"),
                "X-Remote-Extra-A", List.of("b"),
                "X-User", List.of("admin"),
                "X-Extra-Scope", List.of("all"),
                "Accept", List.of("*/*")));

    assertThat(
            new AuthenticationChain(TestVerifiers.TRUST_NONE, List.of(proxied), List.of("api"))
                .withoutCredentials(request)
                .headers()
                .byName())
        .containsOnlyKeys("accept");
  }
}
