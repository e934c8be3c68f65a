package io.binnacle.kinds.token;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A bootstrap token as clients send it: `ID.SECRET`.
///
/// @param id identifies the token; not secret
public record BootstrapToken(String id, String secret) {
  static final String ID = "[a-z0-9]{6}";

  private static final Pattern FORM = Pattern.compile("(" + ID + ")\\.([a-z0-9]{16})");

  /// Returns empty for a text that is not a bootstrap token.
  public static Optional<BootstrapToken> parse(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? Optional.of(new BootstrapToken(parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  /// Omits the secret part, so that it is not logged.
  @Override
  public String toString() {
    return "BootstrapToken[" + id + "]";
  }
}
