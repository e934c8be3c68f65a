package io.binnacle.cel.library;

import static io.binnacle.apimachinery.error.FieldError.quote;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A version as semver.org defines it, with kube-apiserver's error messages. Build metadata does
/// not count when versions are compared. Immutable.
///
/// @param major an unsigned number
/// @param minor an unsigned number
/// @param patch an unsigned number
/// @param preRelease the parts of the pre-release version
/// @param build the parts of the build metadata
record SemanticVersion(
    long major, long minor, long patch, List<String> preRelease, List<String> build)
    implements Comparable<SemanticVersion> {
  private static final Pattern DIGITS = Pattern.compile("[0-9]*");
  private static final Pattern LETTERS_AND_DIGITS = Pattern.compile("[0-9A-Za-z-]*");

  /// Splits a text that has at least two dots. [Identifier] checks the parts.
  private static final Pattern PARTS =
      Pattern.compile(
          "(?s)([^.]*+)\\.([^.]*+)\\.([^+-]*+)(?:-(?<preRelease>[^+]*+))?(?:\\+(?<build>.*+))?");

  /// A text with at most one dot, whose last number has a suffix.
  private static final Pattern SHORT_WITH_SUFFIX =
      Pattern.compile("(?:[^.]*+\\.)?+[^.+-]*+[+-][^.]*+");

  private static final Pattern LEADING_ZEROS = Pattern.compile("^0*+(?<digit>[1-9])?");
  private static final String EMPTY_NUMBER = "strconv.ParseUint: parsing \"\": invalid syntax";

  /// The places of identifiers in a version, with the words of their errors.
  private enum Identifier {
    MAJOR("major number", "Major number", EMPTY_NUMBER),
    MINOR("minor number", "Minor number", EMPTY_NUMBER),
    PATCH("patch number", "Patch number", EMPTY_NUMBER),
    PRE_RELEASE("prerelease", "Numeric PreRelease version", "Prerelease is empty"),
    BUILD("build meta data", "", "Build meta data is empty");

    private final String place;
    private final String asNumber;
    private final String ifEmpty;

    Identifier(String place, String asNumber, String ifEmpty) {
      this.place = place;
      this.asNumber = asNumber;
      this.ifEmpty = ifEmpty;
    }

    long number(String text) throws Malformed {
      check(text);
      return Long.parseUnsignedLong(text);
    }

    /// @param text identifiers with dots between them; null if there are none
    List<String> list(@Nullable String text) throws Malformed {
      List<String> identifiers = text == null ? List.of() : List.of(text.split("\\.", -1));
      for (String identifier : identifiers) {
        check(identifier);
      }
      return identifiers;
    }

    private void check(String text) throws Malformed {
      Pattern allowed = this == PRE_RELEASE || this == BUILD ? LETTERS_AND_DIGITS : DIGITS;
      if (text.isEmpty()) {
        throw new Malformed(ifEmpty);
      }
      if (!allowed.matcher(text).matches()) {
        throw new Malformed("Invalid character(s) found in " + place + " " + quote(text));
      }
      if (this == BUILD || !isNumber(text)) {
        return;
      }
      if (text.length() > 1 && text.startsWith("0")) {
        throw new Malformed(asNumber + " must not contain leading zeroes " + quote(text));
      }
      try {
        Long.parseUnsignedLong(text);
      } catch (NumberFormatException _) {
        throw new Malformed("strconv.ParseUint: parsing " + quote(text) + ": value out of range");
      }
    }
  }

  /// Thrown when a text is not a version.
  static final class Malformed extends Exception {
    private static final long serialVersionUID = 1;

    private Malformed(String message) {
      super(message);
    }
  }

  /// @throws Malformed with upstream's message
  static SemanticVersion parse(String text) throws Malformed {
    Matcher parts = PARTS.matcher(text);
    if (!parts.matches()) {
      throw new Malformed(
          text.isEmpty() ? "Version string empty" : "No Major.Minor.Patch elements found");
    }
    return new SemanticVersion(
        Identifier.MAJOR.number(parts.group(1)),
        Identifier.MINOR.number(parts.group(2)),
        Identifier.PATCH.number(parts.group(3)),
        Identifier.PRE_RELEASE.list(parts.group("preRelease")),
        Identifier.BUILD.list(parts.group("build")));
  }

  private static boolean isNumber(String part) {
    return DIGITS.matcher(part).matches();
  }

  /// Completes a version that is not strictly semantic: removes a `v` at its start and leading
  /// zeros, and adds missing numbers.
  ///
  /// @throws Malformed with upstream's message
  static String normalize(String text) throws Malformed {
    if (SHORT_WITH_SUFFIX.matcher(text).matches()) {
      throw new Malformed("short version cannot contain PreRelease/Build meta data");
    }
    Stream<String> given = Stream.of(text.replaceFirst("^v", "").split("\\.", 3));
    return Stream.concat(given.map(SemanticVersion::withPlainNumber), Stream.of("0", "0"))
        .limit(3)
        .collect(Collectors.joining("."));
  }

  /// Makes a part start with a number without leading zeros. A single character stays as it is.
  private static String withPlainNumber(String part) {
    return part.length() < 2
        ? part
        : LEADING_ZEROS
            .matcher(part)
            .replaceFirst(zeros -> Objects.requireNonNullElse(zeros.group("digit"), "0"));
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
        + (build.isEmpty() ? "" : "+" + String.join(".", build));
  }
}
