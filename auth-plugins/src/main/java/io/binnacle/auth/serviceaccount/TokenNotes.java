package io.binnacle.auth.serviceaccount;

import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.model.UserInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The warnings and audit annotations that belong to a token. Confined to one thread.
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

  AuthenticationResult resultFor(UserInfo user, Set<String> audiences) {
    return new AuthenticationResult.Authenticated(user, audiences, warnings, annotations);
  }
}
