package io.binnacle.examples.ldap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Optional;

/// A name and a password, as a client has sent them.
record Login(String name, String password) {

  /// Reads what follows `Authorization: Basic`; empty if that is not `NAME:PASSWORD` in Base64.
  static Optional<Login> decode(String base64) {
    try {
      String[] parts = new String(Base64.getDecoder().decode(base64), UTF_8).split(":", 2);
      return parts.length == 2 ? Optional.of(new Login(parts[0], parts[1])) : Optional.empty();
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /// Omits both, so that they do not reach a log.
  @Override
  public String toString() {
    return "Login";
  }
}
