package io.binnacle.cel;

import dev.cel.common.CelSourceLocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Formats the errors of an expression as cel-go does: each has its position and message, then the
/// source line and a marker below the position.
final class ErrorListing {
  private static final int MAX_ERRORS = 100;

  /// Longer lines are not shown.
  private static final int MAX_LINE_BYTES = 16384;

  private ErrorListing() {}

  /// An error in an expression.
  ///
  /// @param line the line, from 1; -1 for an error of the whole expression
  /// @param column the column in code points, from 0; -1 for an error of the whole expression
  record LocatedError(int line, int column, String message) {
    /// Returns an error of the whole expression.
    static LocatedError withoutPosition(String message) {
      return new LocatedError(-1, -1, message);
    }

    static LocatedError at(CelSourceLocation location, String message) {
      return CelSourceLocation.NONE.equals(location)
          ? withoutPosition(message)
          : new LocatedError(location.getLine(), location.getColumn(), message);
    }
  }

  /// Returns all errors of an expression as one text.
  ///
  /// @param text the expression
  static String of(String text, List<LocatedError> errors) {
    List<LocatedError> sorted =
        new ArrayList<>(errors.subList(0, Math.min(errors.size(), MAX_ERRORS)));
    sorted.sort(Comparator.comparingInt(LocatedError::line).thenComparingInt(LocatedError::column));
    // An empty expression has no lines.
    List<String> lines = text.isEmpty() ? List.of() : List.of(text.split("\n", -1));
    List<String> formatted = new ArrayList<>();
    sorted.forEach(error -> formatted.add(format(error, lines)));
    if (errors.size() > MAX_ERRORS) {
      formatted.add(errors.size() - MAX_ERRORS + " more errors were truncated");
    }
    return String.join("\n", formatted);
  }

  private static String format(LocatedError error, List<String> lines) {
    StringBuilder text = new StringBuilder("ERROR: <input>:");
    int column = lines.isEmpty() ? 0 : error.column + 1;
    text.append(error.line).append(':').append(column).append(": ").append(error.message);
    if (error.line < 1 || error.line > lines.size()) {
      return text.toString();
    }
    String line = lines.get(error.line - 1).replace('\t', ' ');
    if (line.getBytes(java.nio.charset.StandardCharsets.UTF_8).length > MAX_LINE_BYTES) {
      return text.toString();
    }
    text.append("\n | ").append(line).append("\n | ");
    // Characters that are not ASCII get full-width marks, so that the marker is below the right
    // character.
    int[] points = line.codePoints().toArray();
    for (int i = 0; i < error.column && i < points.length; i++) {
      text.append(points[i] < 0x80 ? '.' : '．');
    }
    boolean wide = error.column < points.length && points[Math.max(error.column, 0)] >= 0x80;
    return text.append(wide ? '＾' : '^').toString();
  }
}
