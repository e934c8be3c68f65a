package io.binnacle.spi.authentication;

import io.binnacle.spi.SpiException;
import java.util.Set;

/// Determines the user of a request by its credentials. Thread-safe; may block, within the server's
/// time limit. Also implements [io.binnacle.spi.Lifecycle] if it has something to start.
///
/// Works like kube-apiserver's union of authenticators: the first one that accepts the credentials
/// decides; after a rejection the others are still called, and the request fails with 401 when none
/// accepts them. Credentials must not be logged.
///
/// An authenticator for tokens that begin with `example:`:
///
/// ```java
/// public AuthenticationResult authenticate(Credentials credentials) {
///   Optional<String> token =
///       credentials.bearerToken().filter(text -> text.startsWith("example:"));
///   if (token.isEmpty()) {
///     return AuthenticationResult.noOpinion(); // not ours: the next authenticator is called
///   }
///   UserInfo user = users.get(token.get());
///   return user == null
///       ? new AuthenticationResult.Rejected("unknown example token")
///       : new AuthenticationResult.Authenticated(user);
/// }
/// ```
@FunctionalInterface
public interface Authenticator {

  /// Checks the credentials.
  ///
  /// @throws SpiException when the credentials could not be checked; treated as a rejection
  AuthenticationResult authenticate(Credentials credentials) throws SpiException;

  /// Returns the names of the request headers by which clients identify themselves to this
  /// authenticator, in lower case; a name that ends with `*` stands for all headers with this
  /// prefix. The server removes these headers after authentication, so that it never forwards them,
  /// for example to an aggregated API. It always removes `authorization` and `x-remote-*`.
  default Set<String> credentialHeaders() {
    return Set.of();
  }
}
