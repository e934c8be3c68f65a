package io.binnacle.spi.authentication;

import io.binnacle.spi.model.UserInfo;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The result of an authenticator for the credentials of a request.
public sealed interface AuthenticationResult {

  /// The credentials are valid.
  ///
  /// @param user the authenticated user
  /// @param audiences the requested audiences for which the credentials are valid; empty when the
  ///   credentials have no audiences, which makes them valid for the API server only. The server
  ///   ignores a result that has none of the requested audiences
  /// @param warnings for the client's `Warning` headers, which kubectl prints
  /// @param auditAnnotations for the request's audit event, by qualified names such as
  ///   `authentication.example.com/realm`
  record Authenticated(
      UserInfo user,
      Set<String> audiences,
      List<String> warnings,
      Map<String, String> auditAnnotations)
      implements AuthenticationResult {
    public Authenticated {
      warnings = List.copyOf(warnings);
      auditAnnotations = Map.copyOf(auditAnnotations);
      // Clients choose these, and Set.copyOf takes quadratic time for similar hash codes.
      audiences =
          audiences.size() < 2
              ? Set.copyOf(audiences)
              : Collections.unmodifiableSet(new HashSet<>(audiences));
    }

    public Authenticated(UserInfo user, Set<String> audiences) {
      this(user, audiences, List.of(), Map.of());
    }

    public Authenticated(UserInfo user) {
      this(user, Set.of());
    }
  }

  /// The credentials are of this authenticator's kind but invalid: forged, expired, revoked.
  ///
  /// @param reason for the log; clients only receive a 401
  record Rejected(String reason) implements AuthenticationResult {}

  /// The request has no credentials of this authenticator's kind: the next authenticator is called.
  record NoOpinion() implements AuthenticationResult {}

  static AuthenticationResult noOpinion() {
    return new NoOpinion();
  }
}
