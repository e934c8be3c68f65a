package io.binnacle.files.kubeconfig;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.nio.file.Path;
import io.binnacle.spi.SpiException;
import java.util.Optional;

/// The value of the header `Authorization` for a user of a kubeconfig. Thread-safe.
///
/// As in client-go, `tokenFile` takes precedence over `token`. The file is read for each request,
/// since it is replaced before its token expires. While it is unreadable or empty, the last token
/// that it had applies, or else `token`.
@FunctionalInterface
public interface AuthorizationHeader {
  AuthorizationHeader NONE = Optional::empty;

  /// Returns the value for the next request; empty to send none.
  ///
  /// @throws SpiException if the token file cannot be used, and there is no other token
  Optional<String> value() throws SpiException;

  /// Returns the header for a user's token or password; empty if the user has neither.
  static Optional<AuthorizationHeader> of(KubeconfigEntry user) throws SpiException {
    Optional<String> token = user.text("token");
    Optional<Path> tokenFile = user.path("tokenFile");
    String name = user.text("username").orElse("");
    String password = user.text("password").orElse("");
    if (name.isEmpty() && password.isEmpty()) {
      return tokenFile.isPresent()
          ? Optional.of(new TokenFile(user, tokenFile.get(), token))
          : token.map(AuthorizationHeader::bearer);
    }
    if (token.isPresent() || tokenFile.isPresent()) {
      throw user.error("it has both a token and a username or password; only one is allowed");
    }
    byte[] pair = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
    return Optional.of(constant("Basic " + Base64.getEncoder().encodeToString(pair)));
  }

  static AuthorizationHeader bearer(String token) {
    return constant("Bearer " + token);
  }

  private static AuthorizationHeader constant(String value) {
    return () -> Optional.of(value);
  }
}
