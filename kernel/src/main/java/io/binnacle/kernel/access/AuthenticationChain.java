package io.binnacle.kernel.access;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.tls.ClientCertificates;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationContext;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthorizationHeader;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls the authenticators in their order; the first that accepts the credentials decides.
/// Thread-safe.
public final class AuthenticationChain {
  private static final Logger LOG = LoggerFactory.getLogger(AuthenticationChain.class);
  private static final String AUTHORIZATION = "authorization";
  private static final String BEARER = "bearer ";
  private static final String PROTOCOL_TOKEN_PREFIX = "base64url.bearer.authorization.k8s.io.";

  private final ClientCertificates certificates;
  private final List<Authenticator> authenticators;
  private final Set<String> credentialHeaders = new HashSet<>(Set.of(AUTHORIZATION));

  /// The prefixes of further headers with credentials.
  private final Set<String> credentialPrefixes = new HashSet<>(Set.of("x-remote-"));

  /// @param certificates verifies client certificates before the authenticators get them
  public AuthenticationChain(ClientCertificates certificates, List<Authenticator> authenticators) {
    this.certificates = certificates;
    this.authenticators = List.copyOf(authenticators);
    for (Authenticator authenticator : authenticators) {
      for (String name : authenticator.credentialHeaders()) {
        if (name.endsWith("*")) {
          credentialPrefixes.add(name.substring(0, name.length() - 1));
        } else {
          credentialHeaders.add(name);
        }
      }
    }
  }

  /// The user who makes the request.
  ///
  /// @param context gets the warnings and audit annotations of the authenticators
  /// @throws ApiException 401 when no authenticator accepts the credentials; the store's error when
  ///   one of them could not read from the store
  public UserInfo authenticate(RawRequest request, AuthenticationContext context) {
    ClientCertificates.Verdict verdict = certificates.verify(request.clientCertificates());
    Credentials credentials =
        new Credentials(
            bearerToken(request.headers()),
            verdict instanceof ClientCertificates.Verified(var chain) ? chain : List.of(),
            request.headers().without(AUTHORIZATION::equals).byName(),
            request.remoteAddress(),
            Set.of(),
            authorization(request.headers()),
            request.clientCertificates(),
            request.path());
    boolean invalidCertificate = verdict instanceof ClientCertificates.Refused;
    List<String> rejections = new ArrayList<>();
    Optional<AuthenticationResult.Authenticated> found =
        tryAuthenticate(credentials, invalidCertificate, context, rejections::add);
    if (found.isEmpty() && rejections.isEmpty() && credentials.bearerToken().isPresent()) {
      LOG.atInfo()
          .addKeyValue("reason", "no authenticator knows the bearer token")
          .log("credentials rejected");
    }
    if (found.isEmpty() && verdict instanceof ClientCertificates.Refused(String reason)) {
      LOG.atInfo().addKeyValue("reason", reason).log("credentials rejected");
    }
    return found.map(AuthenticationResult.Authenticated::user).orElseThrow(ApiErrors::unauthorized);
  }

  /// Authenticates credentials; empty when no authenticator accepts them.
  ///
  /// @param context gets the warnings and audit annotations of the authenticators
  /// @param rejections receives the reason of each authenticator that rejects them
  /// @throws ApiException when none accepts them and one of them could not read from the store
  public Optional<AuthenticationResult.Authenticated> tryAuthenticate(
      Credentials credentials, AuthenticationContext context, Consumer<String> rejections) {
    return tryAuthenticate(credentials, /* invalidCertificate= */ false, context, rejections);
  }

  /// @param invalidCertificate whether the client also sent a certificate that is not valid
  private Optional<AuthenticationResult.Authenticated> tryAuthenticate(
      Credentials credentials,
      boolean invalidCertificate,
      AuthenticationContext context,
      Consumer<String> rejections) {
    // A request with a bad token is not anonymous: as upstream, the anonymous authenticator is
    // ignored if another one failed.
    boolean rejected = invalidCertificate;
    Optional<ApiException> readError = Optional.empty();
    for (Authenticator authenticator : authenticators) {
      AuthenticationResult result;
      try {
        result = authenticator.authenticate(credentials, context);
      } catch (SpiException e) {
        LOG.atWarn().addKeyValue("reason", e.getMessage()).log("authenticator failed");
        rejected = true;
        readError = readError.or(() -> ApiException.causeOf(e));
        continue;
      }
      switch (result) {
        case AuthenticationResult.Authenticated found -> {
          boolean anonymous = found.user().inGroup(UserInfo.ALL_UNAUTHENTICATED);
          if (anonymous && (rejected || credentials.bearerToken().isPresent())) {
            return notAuthenticated(readError);
          }
          return Optional.of(
              anonymous
                  ? found
                  : new AuthenticationResult.Authenticated(
                      withAuthenticatedGroup(found.user()), found.audiences()));
        }
        case AuthenticationResult.Rejected refusal -> {
          LOG.atInfo().addKeyValue("reason", refusal.reason()).log("credentials rejected");
          rejections.accept(refusal.reason());
          rejected = true;
        }
        case AuthenticationResult.NoOpinion none -> {
          // The next authenticator may accept them.
        }
      }
    }
    return notAuthenticated(readError);
  }

  private static Optional<AuthenticationResult.Authenticated> notAuthenticated(
      Optional<ApiException> readError) {
    if (readError.isPresent()) {
      throw readError.get();
    }
    return Optional.empty();
  }

  private static UserInfo withAuthenticatedGroup(UserInfo user) {
    if (user.inGroup(UserInfo.ALL_AUTHENTICATED)) {
      return user;
    }
    List<String> groups = new ArrayList<>(user.groups());
    groups.add(UserInfo.ALL_AUTHENTICATED);
    return new UserInfo(user.name(), user.uid(), groups, user.extra());
  }

  private static Optional<String> bearerToken(Headers headers) {
    Optional<String> authorization = headers.first(AUTHORIZATION);
    if (authorization.isPresent()) {
      String text = authorization.get().strip();
      boolean bearer = text.regionMatches(true, 0, BEARER, 0, BEARER.length());
      String token = bearer ? text.substring(BEARER.length()).strip() : "";
      return token.isEmpty() ? Optional.empty() : Optional.of(token);
    }
    for (String protocols : headers.all("sec-websocket-protocol")) {
      for (String protocol : protocols.split(",", -1)) {
        if (protocol.strip().startsWith(PROTOCOL_TOKEN_PREFIX)) {
          return decode(protocol.strip().substring(PROTOCOL_TOKEN_PREFIX.length()));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> decode(String base64) {
    try {
      return Optional.of(new String(Base64.getUrlDecoder().decode(base64), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<AuthorizationHeader> authorization(Headers headers) {
    return headers
        .first(AUTHORIZATION)
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .map(
            text -> {
              int end = text.indexOf(' ');
              return end < 0
                  ? new AuthorizationHeader(text, "")
                  : new AuthorizationHeader(text.substring(0, end), text.substring(end).strip());
            });
  }

  /// Returns a request without the headers by which clients identify themselves, for its handling
  /// after authentication.
  public RawRequest withoutCredentials(RawRequest request) {
    return request.withHeaders(request.headers().without(this::isCredential));
  }

  private boolean isCredential(String header) {
    for (String prefix : credentialPrefixes) {
      if (header.startsWith(prefix)) {
        return true;
      }
    }
    return credentialHeaders.contains(header);
  }
}
