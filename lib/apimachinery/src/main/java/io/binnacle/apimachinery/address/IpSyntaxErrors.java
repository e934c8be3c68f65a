package io.binnacle.apimachinery.address;

import io.binnacle.apimachinery.error.FieldError;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Explains in Go's words why a text is not an IP address. It skips the fields that are well
/// formed, and looks up what follows them in a table.
final class IpSyntaxErrors {
  private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern GOOD_OCTETS = Pattern.compile("(?:" + OCTET + "\\.(?!\\z)){0,3}");
  private static final Pattern GOOD_GROUPS =
      Pattern.compile("(?:::)?(?:\\p{XDigit}{1,4}(?:::|:(?!\\z))){0,8}");
  private static final Pattern GROUP = Pattern.compile("\\p{XDigit}+");
  private static final Pattern DOTTED = Pattern.compile("\\p{XDigit}{1,4}\\.");

  private static final List<Mistake> IN_OCTET =
      List.of(
          new Mistake("0\\d", "IPv4 field has octet with leading zero"),
          new Mistake("(?!" + OCTET + "(?!\\d))\\d", "IPv4 field has value >255"),
          new Mistake("(?:\\d+(?=\\.\\z))?(\\..*)", "IPv4 field must have at least one digit"),
          new Mistake("\\d+\\.", "IPv4 address too long"),
          new Mistake("\\d*+(.+)", "unexpected character"));

  private static final List<Mistake> IN_GROUP =
      List.of(
          new Mistake("(\\p{XDigit}{5}.*)", "each group must have 4 or less digits"),
          new Mistake("(\\P{XDigit}.*)", "each colon-separated field must have at least one digit"),
          new Mistake("\\p{XDigit}+(:)\\z", "colon must be followed by more characters"),
          new Mistake("\\p{XDigit}++(.+)", "unexpected character, want colon"));

  private static final String NEEDLESS_GAP = "the :: must expand to at least one field of zeros";

  /// @param pattern matches at the start of a field; the error quotes its group, if it has one
  private record Mistake(Pattern pattern, String error) {
    Mistake(String regex, String error) {
      this(Pattern.compile(regex, Pattern.DOTALL), error);
    }
  }

  private IpSyntaxErrors() {}

  /// Returns the first mistake in a dotted address; empty if it has none.
  static Optional<String> ofIpv4(String text) {
    String good = prefix(GOOD_OCTETS, text);
    return lookUp(IN_OCTET, text.substring(good.length()))
        .or(
            () ->
                good.chars().filter(c -> c == '.').count() < 3
                    ? Optional.of("IPv4 address too short")
                    : Optional.empty());
  }

  /// Returns the first mistake in a text that is known to be malformed, and has no zone.
  static String ofIpv6(String text) {
    String good = prefix(GOOD_GROUPS, text);
    String rest = text.substring(good.length());
    long groups = GROUP.matcher(good).results().count();
    int gap = good.indexOf("::");
    int secondGap = good.indexOf("::", gap + 2);
    if (secondGap >= 0) {
      return at("multiple :: in address", text.substring(secondGap + 1));
    }
    if (groups == 8 && !rest.isEmpty()) {
      return at("trailing garbage after address", rest);
    }
    if (!DOTTED.matcher(rest).lookingAt()) {
      return lookUp(IN_GROUP, rest).orElse(gap < 0 ? "address string too short" : NEEDLESS_GAP);
    }
    if (gap < 0 ? groups == 6 : groups <= 6) {
      return ofIpv4(rest).orElse(NEEDLESS_GAP);
    }
    return at(
        gap < 0
            ? "embedded IPv4 address must replace the final 2 fields of the address"
            : "too many hex fields to fit an embedded IPv4 at the end of the address",
        rest);
  }

  private static String prefix(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.lookingAt() ? matcher.group() : "";
  }

  private static Optional<String> lookUp(List<Mistake> mistakes, String text) {
    for (Mistake mistake : mistakes) {
      Matcher match = mistake.pattern.matcher(text);
      if (match.lookingAt()) {
        return Optional.of(
            match.groupCount() == 0 ? mistake.error : at(mistake.error, match.group(1)));
      }
    }
    return Optional.empty();
  }

  private static String at(String error, String rest) {
    return error + " (at " + FieldError.quote(rest) + ")";
  }
}
