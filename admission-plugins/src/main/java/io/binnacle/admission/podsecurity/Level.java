package io.binnacle.admission.podsecurity;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// A level of the Pod Security Standards; each restricts pods more than the one before.
enum Level {
  PRIVILEGED,
  BASELINE,
  RESTRICTED;

  static final String EXPECTED = "must be one of privileged, baseline, restricted";

  private final String label = name().toLowerCase(Locale.ROOT);

  static Optional<Level> parse(String text) {
    return Arrays.stream(values()).filter(level -> level.label.equals(text)).findFirst();
  }

  @Override
  public String toString() {
    return label;
  }
}
