package io.binnacle.spi.authentication;

/// Lets an authenticator add warnings to the response of a request, and annotations to the audit
/// log. Belongs to one request, and is valid until the authenticator's method returns.
///
/// ```java
/// public AuthenticationResult authenticate(Credentials credentials, AuthenticationContext context) {
///   AuthenticationResult result = authenticate(credentials);
///   if (result instanceof AuthenticationResult.Authenticated) {
///     context.warn("tokens of this kind will be refused from May on");
///   }
///   return result;
/// }
/// ```
///
/// @since 1.2
public interface AuthenticationContext {

  /// Adds a `Warning` header to the response, which kubectl prints.
  void warn(String text);

  /// Adds an annotation to the request's audit event. The first value of a key stays.
  ///
  /// @param key a qualified name, such as `authentication.example.com/realm`
  void annotateAudit(String key, String value);
}
