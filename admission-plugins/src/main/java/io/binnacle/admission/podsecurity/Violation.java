package io.binnacle.admission.podsecurity;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// What a control forbids in a pod.
///
/// @param reason what is forbidden, for many pods alike
/// @param detail which containers, volumes and values of the pod are concerned
record Violation(String reason, String detail) {

  @Override
  public String toString() {
    return reason + " (" + detail + ")";
  }

  /// Returns the violation if there are offenders.
  static Optional<Violation> unlessEmpty(
      Collection<?> offenders, String reason, Supplier<String> detail) {
    return offenders.isEmpty()
        ? Optional.empty()
        : Optional.of(new Violation(reason, detail.get()));
  }

  /// Returns the reasons as one text.
  static String reasons(List<Violation> violations) {
    return violations.stream().map(Violation::reason).collect(Collectors.joining(", "));
  }

  /// Returns the violations with their details as one text.
  static String details(List<Violation> violations) {
    return violations.stream().map(Violation::toString).collect(Collectors.joining(", "));
  }

  static String plural(int count, String singular, String plural) {
    return count == 1 ? singular : plural;
  }

  /// Returns a noun with the names it stands for: `containers "a", "b"`.
  static String named(String noun, Collection<String> names) {
    return plural(names.size(), noun, noun + "s") + " " + quoted(names);
  }

  static String quoted(Collection<String> names) {
    return names.stream().collect(Collectors.joining("\", \"", "\"", "\""));
  }
}
