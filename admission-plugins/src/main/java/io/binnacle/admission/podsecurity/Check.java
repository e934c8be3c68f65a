package io.binnacle.admission.podsecurity;

import java.util.Optional;

/// Checks pods for what one control forbids. Pure.
@FunctionalInterface
interface Check {

  Optional<Violation> apply(PodTemplate pod);

  /// Limits a check to pods that are not for Windows, since the security contexts of those do not
  /// have the fields.
  static Check exceptForWindows(Check check) {
    return pod -> pod.isForWindows() ? Optional.empty() : check.apply(pod);
  }

  /// Limits a check to pods without a user namespace of their own.
  static Check exceptWithUserNamespace(Check check) {
    return pod -> pod.hasUserNamespace() ? Optional.empty() : check.apply(pod);
  }
}
