package io.binnacle.admission.podsecurity;

import java.util.Locale;

/// What happens to a pod that violates a level.
enum Mode {
  /// The request is rejected.
  ENFORCE,
  /// The audit log notes the violation.
  AUDIT,
  /// The client gets a warning.
  WARN;

  private final String label = name().toLowerCase(Locale.ROOT);

  @Override
  public String toString() {
    return label;
  }
}
