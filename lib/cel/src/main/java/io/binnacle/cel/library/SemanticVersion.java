package io.binnacle.cel.library;

import io.binnacle.apimachinery.error.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// A semantic version as `github.com/blang/semver` parses it, with its error messages. Build
/// metadata does not count when versions are compared. Immutable.
///
/// @param major an unsigned number
/// @param minor an unsigned number
/// @param patch an unsigned number
/// @param preRelease the parts of the pre-release version
/// @param build the build metadata with the plus sign before it; empty if there is none
record SemanticVersion(long major, long minor, long patch, List<String> preRelease, String build)
    implements Comparable<SemanticVersion> {
  private static final Pattern DIGITS = Pattern.compile("[0-9]*");
  private static final Pattern LETTERS_AND_DIGITS = Pattern.compile("[0-9A-Za-z-]*");

  /// Thrown when a text is not a version.
  static final class Malformed extends Exception {
    private static final long serialVersionUID = 1;

    private Malformed(String message) {
      super(message);
    }
  }

  /// @throws Malformed with upstream's message
  static SemanticVersion parse(String text) throws Malformed {
    if (text.isEmpty()) {
      throw new Malformed("Version string empty");
    }
    String[] parts = text.split("\\.", 3);
    if (parts.length != 3) {
      throw new Malformed("No Major.Minor.Patch elements found");
    }
    long major = number(parts[0], "Major");
    long minor = number(parts[1], "Minor");
    int plus = parts[2].indexOf('+');
    String build = plus < 0 ? "" : parts[2].substring(plus);
    String rest = plus < 0 ? parts[2] : parts[2].substring(0, plus);
    int dash = rest.indexOf('-');
    long patch = number(dash < 0 ? rest : rest.substring(0, dash), "Patch");
    List<String> preRelease = new ArrayList<>();
    if (dash >= 0) {
      for (String part : rest.substring(dash + 1).split("\\.", -1)) {
        preRelease.add(checkPreRelease(part));
      }
    }
    if (plus >= 0) {
      for (String part : build.substring(1).split("\\.", -1)) {
        if (part.isEmpty()) {
          throw new Malformed("Build meta data is empty");
        }
        if (!LETTERS_AND_DIGITS.matcher(part).matches()) {
          throw invalid("build meta data", part);
        }
      }
    }
    return new SemanticVersion(major, minor, patch, List.copyOf(preRelease), build);
  }

  private static Malformed invalid(String where, String text) {
    return new Malformed("Invalid character(s) found in " + where + " " + FieldError.quote(text));
  }

  private static long number(String text, String name) throws Malformed {
    if (!DIGITS.matcher(text).matches()) {
      throw invalid(name.toLowerCase(Locale.ROOT) + " number", text);
    }
    if (hasLeadingZeros(text)) {
      throw new Malformed(
          name + " number must not contain leading zeroes " + FieldError.quote(text));
    }
    return number(text);
  }

  private static long number(String digits) throws Malformed {
    try {
      return Long.parseUnsignedLong(digits);
    } catch (NumberFormatException e) {
      throw new Malformed(
          "strconv.ParseUint: parsing "
              + FieldError.quote(digits)
              + (digits.isEmpty() ? ": invalid syntax" : ": value out of range"));
    }
  }

  private static boolean hasLeadingZeros(String digits) {
    return digits.length() > 1 && digits.startsWith("0");
  }

  private static String checkPreRelease(String part) throws Malformed {
    if (part.isEmpty()) {
      throw new Malformed("Prerelease is empty");
    }
    if (isNumber(part)) {
      if (hasLeadingZeros(part)) {
        throw new Malformed(
            "Numeric PreRelease version must not contain leading zeroes " + FieldError.quote(part));
      }
      // Throws if the number is too large.
      number(part);
    } else if (!LETTERS_AND_DIGITS.matcher(part).matches()) {
      throw invalid("prerelease", part);
    }
    return part;
  }

  private static boolean isNumber(String part) {
    return DIGITS.matcher(part).matches();
  }

  /// Completes a version that is not strictly semantic: removes a `v` at its start and leading
  /// zeros, and adds missing numbers.
  ///
  /// @throws Malformed with upstream's message
  static String normalize(String text) throws Malformed {
    String[] parts = (text.startsWith("v") ? text.substring(1) : text).split("\\.", 3);
    for (int i = 0; i < parts.length; i++) {
      if (parts[i].length() > 1) {
        String stripped = parts[i].replaceFirst("^0+", "");
        boolean beginsWithDigit = !stripped.isEmpty() && isNumber(stripped.substring(0, 1));
        parts[i] = beginsWithDigit ? stripped : "0" + stripped;
      }
    }
    String last = parts[parts.length - 1];
    if (parts.length < 3 && (last.indexOf('+') >= 0 || last.indexOf('-') >= 0)) {
      throw new Malformed("short version cannot contain PreRelease/Build meta data");
    }
    return String.join(".", parts) + ".0".repeat(3 - parts.length);
  }

  @Override
  public int compareTo(SemanticVersion other) {
    int order = Long.compareUnsigned(major, other.major);
    order = order == 0 ? Long.compareUnsigned(minor, other.minor) : order;
    order = order == 0 ? Long.compareUnsigned(patch, other.patch) : order;
    if (order != 0) {
      return order;
    }
    if (preRelease.isEmpty() || other.preRelease.isEmpty()) {
      return Boolean.compare(preRelease.isEmpty(), other.preRelease.isEmpty());
    }
    int shared = Math.min(preRelease.size(), other.preRelease.size());
    for (int i = 0; i < shared && order == 0; i++) {
      order = order(preRelease.get(i), other.preRelease.get(i));
    }
    return order == 0 ? Integer.compare(preRelease.size(), other.preRelease.size()) : order;
  }

  /// Compares parts of pre-release versions: numbers are lower than words.
  private static int order(String one, String other) {
    if (isNumber(one) != isNumber(other)) {
      return isNumber(one) ? -1 : 1;
    }
    return isNumber(one)
        ? Long.compareUnsigned(Long.parseUnsignedLong(one), Long.parseUnsignedLong(other))
        : Integer.signum(one.compareTo(other));
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(major)
        + "."
        + Long.toUnsignedString(minor)
        + "."
        + Long.toUnsignedString(patch)
        + (preRelease.isEmpty() ? "" : "-" + String.join(".", preRelease))
        + build;
  }
}
