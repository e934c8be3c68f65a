package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.volume.CsiDriverNameRules;
import io.binnacle.spi.value.Value;
import java.util.Locale;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Validates the names of pools, devices and attributes, and the IDs of device shares.
final class DeviceNameRules {
  private static final int MAX_POOL_LENGTH = 253;
  static final String NOT_FULLY_QUALIFIED =
      "a fully qualified name must be a domain and a name separated by a slash";
  private static final int MAX_IDENTIFIER_LENGTH = 32;
  private static final String IDENTIFIER = "[A-Za-z_][A-Za-z0-9_]*";
  private static final Pattern IDENTIFIER_PATTERN = Pattern.compile(IDENTIFIER);
  private static final Pattern UUID =
      Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
  private static final Pattern UUID_WITHOUT_HYPHENS = Pattern.compile("[0-9a-fA-F]{32}");

  private DeviceNameRules() {}

  static void checkLabel(ValidatedField name) {
    name.checkString(NameRules::dnsLabel);
  }

  static void checkPool(ValidatedField name) {
    checkPool(
        name,
        (_, part) ->
            NameRules.dnsSubdomain(part)
                .forEach(error -> name.reportInvalid(error, FieldError.quote(part))));
  }

  /// @param checkSegment gets the position and the text of each part between slashes
  static void checkPool(ValidatedField name, BiConsumer<Integer, String> checkSegment) {
    if (!name.requireNonEmpty()) {
      return;
    }
    name.requireMaxBytes(MAX_POOL_LENGTH);
    String[] segments = name.text().split("/", -1);
    IntStream.range(0, segments.length).forEach(i -> checkSegment.accept(i, segments[i]));
  }

  /// Validates a name with an optional domain.
  ///
  /// @param reported the field that errors are reported on
  static void checkQualified(String name, ValidatedField reported) {
    checkQualified(
        name,
        reported,
        "the domain",
        "the name",
        domain -> CsiDriverNameRules.check(reported.withValue(Value.of(domain))));
  }

  /// @param first what messages call the domain
  /// @param second what they call the rest
  static void checkQualified(
      String name,
      ValidatedField reported,
      String first,
      String second,
      Consumer<String> checkDomain) {
    String[] parts = name.split("/", -1);
    if (name.isEmpty() && !reported.has(VersionChange.DRA_EMPTY_VALUES_INVALID)) {
      reported.reportRequired("name required");
    } else if (parts.length == 1) {
      checkIdentifier(name, reported);
    } else if (parts.length == 2) {
      if (parts[0].isEmpty()) {
        reportEmpty(first, reported);
      } else {
        checkDomain.accept(parts[0]);
      }
      if (parts[1].isEmpty()) {
        reportEmpty(second, reported);
      } else {
        checkIdentifier(parts[1], reported);
      }
    } else if (reported.has(VersionChange.DRA_ONE_SLASH_IN_NAMES)) {
      reported.reportInvalid("must not contain more than one slash", FieldError.quote(name));
    }
  }

  private static void reportEmpty(String part, ValidatedField reported) {
    if (reported.has(VersionChange.DRA_EMPTY_VALUES_INVALID)) {
      reported.reportInvalid(part + " must not be empty", ValidatedField.NO_VALUE);
    } else {
      reported.reportRequired(part + " must not be empty");
    }
  }

  /// Returns the field on which errors in a key of a map are reported.
  ///
  /// @param maxKeyLength see [#entry]
  static ValidatedField keyOf(ValidatedField map, String key, int maxKeyLength) {
    return map.has(VersionChange.DRA_KEY_ERRORS_ON_MAPS) ? map : entry(map, key, maxKeyLength);
  }

  /// Returns an entry of a map. In its path, which error messages print, dots replace the middle of
  /// a key that is longer than a limit.
  static ValidatedField entry(ValidatedField map, String key, int maxKeyLength) {
    ValidatedField entry = map.entry(key);
    int rest = maxKeyLength - "...".length();
    return key.length() <= maxKeyLength
        ? entry
        : entry.withPath(
            map.path()
                + "["
                + key.substring(0, (rest + 1) / 2)
                + "..."
                + key.substring(key.length() - rest / 2)
                + "]");
  }

  /// Validates a name that must have a domain.
  static void checkFullyQualified(ValidatedField name) {
    checkQualified(name.text(), name);
    if (name.text().contains("/")) {
      return;
    }
    if (name.has(VersionChange.DRA_EMPTY_VALUES_INVALID)) {
      name.reportInvalid(NOT_FULLY_QUALIFIED, name.jsonText());
    } else if (!name.isEmpty()) {
      name.reportInvalid("must include a domain", name.jsonText());
    }
  }

  private static void checkIdentifier(String name, ValidatedField reported) {
    if (NameRules.bytes(name) > MAX_IDENTIFIER_LENGTH) {
      reported.reportTooLong(MAX_IDENTIFIER_LENGTH);
    }
    if (!IDENTIFIER_PATTERN.matcher(name).matches()) {
      reported.reportInvalid(
          "a valid C identifier must start with alphabetic character or '_', followed by a string"
              + " of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',"
              + " regex used for validation is '"
              + IDENTIFIER
              + "')",
          FieldError.quote(name));
    }
  }

  static void checkShareId(ValidatedField id) {
    if (!id.isPresent()) {
      return;
    }
    String text = id.text();
    String error = uuidError(text);
    if (!error.isEmpty()) {
      id.reportInvalid("error validating uid: " + error);
    } else if (text.length() != 36 || !text.equals(text.toLowerCase(Locale.ROOT))) {
      id.reportInvalid(
          "uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with"
              + " lowercase hexadecimal characters");
    }
  }

  /// Returns the error of `uuid.Parse` of Go's package `uuid`; empty if there is none. The length
  /// of the text determines its form: with hyphens, without them, as a URN, or in braces.
  private static String uuidError(String text) {
    String rest = text;
    switch (text.length()) {
      case 36, 32 -> {}
      case 45 -> {
        if (!text.regionMatches(true, 0, "urn:uuid:", 0, 9)) {
          return "invalid urn prefix: " + FieldError.quote(text.substring(0, 9));
        }
        rest = text.substring(9);
      }
      case 38 -> {
        if (!text.startsWith("{") || !text.endsWith("}")) {
          return "invalid bracketed UUID format";
        }
        rest = text.substring(1, 37);
      }
      default -> {
        return "invalid UUID length: " + text.length();
      }
    }
    Pattern form = rest.length() == 32 ? UUID_WITHOUT_HYPHENS : UUID;
    return form.matcher(rest).matches() ? "" : "invalid UUID format";
  }
}
