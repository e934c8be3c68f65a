package io.binnacle.kernel.trace;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The header `traceparent` of W3C Trace Context: the span of which a request is a part.
///
/// @param traceId 32 hexadecimal digits
/// @param spanId 16 hexadecimal digits
/// @param isSampled whether the trace is recorded
record TraceParent(String traceId, String spanId, boolean isSampled) {
  static final String HEADER = "traceparent";

  /// Later versions may have more after the flags.
  private static final Pattern FORMAT =
      Pattern.compile("(?!ff)[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?");

  /// Reads the header; a malformed one is ignored, as its specification demands.
  static Optional<TraceParent> parse(String header) {
    Matcher parts = FORMAT.matcher(header);
    boolean isValid =
        parts.matches()
            && !(header.startsWith("00") && parts.group(4) != null)
            && !isZero(parts.group(1))
            && !isZero(parts.group(2));
    return isValid
        ? Optional.of(
            new TraceParent(
                parts.group(1), parts.group(2), (Integer.parseInt(parts.group(3), 16) & 1) == 1))
        : Optional.empty();
  }

  /// Returns the value of the header.
  String text() {
    return "00-" + traceId + "-" + spanId + (isSampled ? "-01" : "-00");
  }

  private static boolean isZero(String digits) {
    return digits.chars().allMatch(digit -> digit == '0');
  }
}
