package io.binnacle.kernel.access;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthorizationHeader;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls the authenticators in their order; the first that accepts the credentials for one of the
/// requested audiences decides. Thread-safe.
public final class AuthenticationChain {
  private static final Logger LOG = LoggerFactory.getLogger(AuthenticationChain.class);
  private static final String AUTHORIZATION = "authorization";

  private final CertificateVerifier certificates;
  private final List<Authenticator> authenticators;
  private final Set<String> apiAudiences;
  private final Set<String> credentialHeaders = new HashSet<>(Set.of(AUTHORIZATION));

  /// The prefixes of further headers with credentials.
  private final Set<String> credentialPrefixes = new HashSet<>(Set.of("x-remote-"));

  /// @param certificates verifies client certificates before the authenticators get them
  /// @param apiAudiences the audiences of tokens for this server; not empty
  public AuthenticationChain(
      CertificateVerifier certificates,
      List<Authenticator> authenticators,
      List<String> apiAudiences) {
    this.apiAudiences = HashTables.setOf(apiAudiences);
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
    return authenticate(request, context, _ -> {});
  }

  /// @param reasons receives each reason for which credentials are rejected
  public UserInfo authenticate(
      RawRequest request, AuthenticationContext context, Consumer<String> reasons) {
    CertificateVerifier.Verdict verdict = certificates.verify(request.clientCertificates());
    WebSocketToken protocol = WebSocketToken.of(request);
    boolean hasInvalidCredentials =
        verdict instanceof CertificateVerifier.Refused
            || protocol instanceof WebSocketToken.Invalid;
    for (Optional<String> token : tokensToTry(request.headers(), protocol)) {
      Credentials credentials =
          new Credentials(
              token,
              verdict instanceof CertificateVerifier.Verified(var chain) ? chain : List.of(),
              request.headers().without(AUTHORIZATION::equals).byName(),
              request.remoteAddress(),
              Set.of(),
              authorization(request.headers()),
              request.clientCertificates(),
              request.path());
      List<String> rejections = new ArrayList<>();
      Optional<AuthenticationResult.Authenticated> found =
          tryAuthenticate(credentials, hasInvalidCredentials, context, rejections::add);
      if (found.isPresent()) {
        return found.get().user();
      }
      rejections.forEach(reasons);
      if (rejections.isEmpty() && token.isPresent()) {
        reject("no authenticator recognizes the bearer token", reasons);
      }
    }
    if (verdict instanceof CertificateVerifier.Refused(String reason)) {
      reject(reason, reasons);
    }
    if (protocol instanceof WebSocketToken.Invalid(String reason)) {
      reject(reason, reasons);
    }
    throw ApiErrors.unauthorized();
  }

  /// Returns the token of each attempt: as upstream, that of the `Authorization` header first. A
  /// request without tokens gets one attempt.
  private static List<Optional<String>> tokensToTry(Headers headers, WebSocketToken protocol) {
    Optional<String> fromHeader = bearerToken(headers);
    if (!(protocol instanceof WebSocketToken.Present(String token))) {
      return List.of(fromHeader);
    }
    return fromHeader.isPresent()
        ? List.of(fromHeader, Optional.of(token))
        : List.of(Optional.of(token));
  }

  private static void reject(String reason, Consumer<String> reasons) {
    logRejection(reason);
    reasons.accept(reason);
  }

  private static void logRejection(String reason) {
    LOG.atInfo().addKeyValue("reason", reason).log("credentials rejected");
  }

  /// Authenticates credentials; empty when no authenticator accepts them. The result has the
  /// requested audiences for which the credentials are valid.
  ///
  /// @param context gets the warnings and audit annotations of the authenticators
  /// @param rejections receives the reason of each authenticator that rejects them
  /// @throws ApiException when none accepts them and one of them could not read from the store
  public Optional<AuthenticationResult.Authenticated> tryAuthenticate(
      Credentials credentials, AuthenticationContext context, Consumer<String> rejections) {
    return tryAuthenticate(credentials, /* hasInvalidCredentials= */ false, context, rejections);
  }

  /// @param hasInvalidCredentials whether the client also sent an invalid certificate or WebSocket
  ///   token
  private Optional<AuthenticationResult.Authenticated> tryAuthenticate(
      Credentials credentials,
      boolean hasInvalidCredentials,
      AuthenticationContext context,
      Consumer<String> rejections) {
    // A request with a bad token is not anonymous: as upstream, the anonymous authenticator is
    // ignored if another one failed.
    boolean rejected = hasInvalidCredentials;
    Optional<ApiException> readError = Optional.empty();
    for (Authenticator authenticator : authenticators) {
      AuthenticationResult result;
      try {
        result = authenticator.authenticate(credentials);
      } catch (SpiException e) {
        LOG.atLevel(PluginFailures.logLevel(e))
            .addKeyValue("reason", e.getMessage())
            .log("authenticator failed");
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
          Set<String> requested = orApiAudiences(credentials.audiences());
          Set<String> valid = orApiAudiences(found.audiences());
          Set<String> common =
              requested.stream().filter(valid::contains).collect(Collectors.toSet());
          if (!common.isEmpty()) {
            found.warnings().forEach(context::warn);
            found.auditAnnotations().forEach(context::annotateAudit);
            UserInfo user = anonymous ? found.user() : withAuthenticatedGroup(found.user());
            return Optional.of(new AuthenticationResult.Authenticated(user, common));
          }
          logRejection("unable to match the audience: " + valid + ", accepted: " + requested);
          rejected = true;
        }
        case AuthenticationResult.Rejected refusal -> {
          reject(refusal.reason(), rejections);
          rejected = true;
        }
        case AuthenticationResult.NoOpinion none -> {
          // The next authenticator may accept them.
        }
      }
    }
    return notAuthenticated(readError);
  }

  /// In a request and in a result alike, no audiences stand for those of the API server.
  private Set<String> orApiAudiences(Set<String> audiences) {
    return audiences.isEmpty() ? apiAudiences : audiences;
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
    return authorization(headers)
        .filter(header -> header.hasScheme("bearer") && !header.value().isEmpty())
        .map(AuthorizationHeader::value);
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
