package io.binnacle.kernel.access;

/// Receives the warnings and audit annotations that come with a request's credentials.
public interface AuthenticationContext {

  /// Adds a `Warning` header to the response.
  void warn(String text);

  /// Adds an annotation to the request's audit event. The first value of a key stays.
  void annotateAudit(String key, String value);
}
