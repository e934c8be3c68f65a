package io.binnacle.apimachinery.features;

import java.util.Optional;

/// An item `KEY=VALUE` of `--feature-gates` or `--runtime-config`.
///
/// @param text the item as the user wrote it
/// @param value empty if the item has no `=`
record FlagItem(String text, String key, Optional<String> value) {
  static FlagItem parse(String text) {
    String[] parts = text.split("=", 2);
    return new FlagItem(
        text,
        parts[0].strip(),
        parts.length == 2 ? Optional.of(parts[1].strip()) : Optional.empty());
  }

  /// Returns the value if it is one of Go's spellings of a Boolean.
  Optional<Boolean> asBoolean() {
    return switch (value.orElse("")) {
      case "1", "t", "T", "true", "TRUE", "True" -> Optional.of(true);
      case "0", "f", "F", "false", "FALSE", "False" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /// Returns Go's error for a value that is no Boolean.
  String booleanError() {
    return "err: strconv.ParseBool: parsing \"" + value.orElse("") + "\": invalid syntax";
  }
}
