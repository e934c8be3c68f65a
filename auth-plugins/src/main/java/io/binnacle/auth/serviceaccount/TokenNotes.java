package io.binnacle.auth.serviceaccount;

import io.binnacle.spi.authentication.AuthenticationContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The warnings and audit annotations that belong to a token. Collected when the token is verified,
/// and added to each request with it while the result is cached. Confined to one thread until then.
final class TokenNotes {
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, String> annotations = new LinkedHashMap<>();

  void warn(String text) {
    warnings.add(text);
  }

  /// @param name the annotation's key without the prefix `authentication.k8s.io/`
  void annotate(String name, String value) {
    annotations.put("authentication.k8s.io/" + name, value);
  }

  void addTo(AuthenticationContext request) {
    annotations.forEach(request::annotateAudit);
    warnings.forEach(request::warn);
  }
}
