package io.binnacle.spi.authentication;

/// The header `Authorization` of a request. An authenticator for HTTP Basic:
///
/// ```java
/// credentials.authorization().filter(header -> header.hasScheme("basic"))
///     .map(header -> Base64.getDecoder().decode(header.value()));
/// ```
///
/// @param scheme the scheme as the client wrote it, such as `Basic`
/// @param value what follows the scheme
public record AuthorizationHeader(String scheme, String value) {

  /// Returns whether the header has a scheme, whose name may be in any case.
  public boolean hasScheme(String name) {
    return scheme.equalsIgnoreCase(name);
  }

  /// Omits the value, so that credentials do not reach a log.
  @Override
  public String toString() {
    return "AuthorizationHeader[" + scheme + "]";
  }
}
