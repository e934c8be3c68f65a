package io.binnacle.admission.podsecurity;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The version of Kubernetes whose Pod Security Standards apply.
///
/// @param minor the minor version; that of [#LATEST] is greater than all others
record PolicyVersion(long minor) {
  static final PolicyVersion LATEST = new PolicyVersion(Long.MAX_VALUE);
  static final String EXPECTED = "must be \"latest\" or \"v1.x\"";

  private static final Pattern NUMBERED = Pattern.compile("v1\\.(0|[1-9][0-9]{0,17})");

  static Optional<PolicyVersion> parse(String text) {
    if (text.equals("latest")) {
      return Optional.of(LATEST);
    }
    Matcher numbered = NUMBERED.matcher(text);
    return numbered.matches()
        ? Optional.of(new PolicyVersion(Long.parseLong(numbered.group(1))))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return equals(LATEST) ? "latest" : "v1." + minor;
  }
}
