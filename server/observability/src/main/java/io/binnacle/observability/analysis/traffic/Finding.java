package io.binnacle.observability.analysis.traffic;

import io.binnacle.apimachinery.error.GoUnicode;
import java.util.List;
import java.util.stream.Stream;

/// One item of a report.
///
/// @param subject equal for the findings of a kind that probably have one cause
/// @param isProblem false if it is only information
record Finding(Kind kind, String subject, boolean isProblem, String summary, List<String> details) {
  /// In the order of the report.
  enum Kind {
    FIGHT("fight"),
    HOT_LOOP("hot loop"),
    STORM("request storm"),
    DENIED("denied"),
    STUCK("stuck finalizer"),
    DEPRECATED("deprecated API"),
    UNUSED("unused permissions");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  static String fieldSubject(Write write, ChangedFields.Field field) {
    return write.request().resource() + " " + field.path();
  }

  /// Combines two findings of one kind and subject.
  Finding merge(Finding other) {
    return other.isProblem && !isProblem ? other : this;
  }

  Stream<String> lines() {
    return Stream.concat(
            Stream.of((isProblem ? "" : "note: ") + kind.label + ": " + summary),
            details.stream().map(line -> "  " + line))
        .map(Finding::printable);
  }

  /// Clients choose most of the text, and must not control the terminal.
  private static String printable(String line) {
    StringBuilder text = new StringBuilder();
    line.codePoints().forEach(c -> text.appendCodePoint(GoUnicode.isPrint(c) ? c : '?'));
    return text.toString();
  }
}
