package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses resourceVersions of requests and objects, with upstream's errors.
public final class ResourceVersionParser {
  private static final Pattern DIGITS = Pattern.compile("[0-9]+");

  private ResourceVersionParser() {}

  /// Checks the resourceVersion of a GET.
  public static void checkForGet(String version) {
    if (!version.isEmpty()) {
      parseForWatch(version);
    }
  }

  public static long parseForList(String version) {
    try {
      return parse(version);
    } catch (NumberFormatException malformed) {
      throw ApiErrors.badRequest("invalid resource version: " + fieldError(version));
    }
  }

  /// Parses the resourceVersion of a watch or GET, for which upstream returns 500 when it is
  /// malformed.
  public static long parseForWatch(String version) {
    try {
      return parse(version);
    } catch (NumberFormatException malformed) {
      throw ApiErrors.withoutReason(fieldError(version).toString());
    }
  }

  /// The resourceVersion of an object; 0 when it has none.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException 500 when it is malformed, as in upstream
  public static long ofObject(String version) {
    if (version.isEmpty()) {
      return 0;
    }
    try {
      return parse(version);
    } catch (NumberFormatException malformed) {
      throw ApiErrors.withoutReason(parseError(version));
    }
  }

  /// Whether a new object has a resourceVersion other than 0. A malformed one is ignored, as in
  /// upstream.
  public static boolean isSet(String version) {
    try {
      return !version.isEmpty() && parse(version) != 0;
    } catch (NumberFormatException malformed) {
      return false;
    }
  }

  private static long parse(String version) {
    if (!DIGITS.matcher(version).matches()) {
      throw new NumberFormatException(version);
    }
    long revision = Long.parseUnsignedLong(version);
    // No store reaches such a revision.
    return revision < 0 ? Long.MAX_VALUE : revision;
  }

  /// Returns the error of a malformed resourceVersion; empty for any other.
  public static Optional<FieldError> errorOf(String version) {
    try {
      parse(version);
      return Optional.empty();
    } catch (NumberFormatException malformed) {
      return Optional.of(fieldError(version));
    }
  }

  private static FieldError fieldError(String version) {
    return FieldError.invalid("resourceVersion", FieldError.quote(version), parseError(version));
  }

  private static String parseError(String version) {
    String why = DIGITS.matcher(version).matches() ? "value out of range" : "invalid syntax";
    return "strconv.ParseUint: parsing " + FieldError.quote(version) + ": " + why;
  }
}
