package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.FieldErrorList;
import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.apimachinery.error.GoUnicode;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.kernel.exchange.Query;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Reads query parameters as apimachinery's conversions do, and validates the parameters that
/// several types of options share.
public final class QueryParameters {
  private static final int LONGEST_FIELD_MANAGER = 128;

  private QueryParameters() {}

  public static String text(Query query, String name) {
    return query.first(name).orElse("");
  }

  /// Returns a boolean parameter; empty when it is absent. Anything but `false` and `0` is true.
  public static Optional<Boolean> flag(Query query, String name) {
    return query.first(name).map(v -> !v.equalsIgnoreCase("false") && !v.equals("0"));
  }

  public static OptionalLong integer(Query query, String name) {
    Optional<String> value = query.first(name);
    if (value.isEmpty()) {
      return OptionalLong.empty();
    }
    Optional<String> error = GoInteger.error(value.get());
    if (error.isPresent()) {
      throw ApiErrors.badRequest(error.get());
    }
    return OptionalLong.of(GoInteger.parse(value.get()).orElse(0L));
  }

  public static List<FieldError> dryRunErrors(List<String> dryRun) {
    for (String value : dryRun) {
      if (!value.equals("All")) {
        String quoted =
            dryRun.stream()
                .map(FieldError::quote)
                .collect(java.util.stream.Collectors.joining(",", "[", "]"));
        return List.of(FieldError.notSupported("dryRun", quoted, List.of("All")));
      }
    }
    return List.of();
  }

  public static List<FieldError> fieldValidationErrors(String fieldValidation) {
    return switch (fieldValidation) {
      case "", "Ignore", "Strict", "Warn" -> List.of();
      default ->
          List.of(
              FieldError.notSupported(
                  "fieldValidation",
                  FieldError.quote(fieldValidation),
                  List.of("", "Ignore", "Strict", "Warn")));
    };
  }

  public static List<FieldError> fieldManagerErrors(String fieldManager) {
    if (isShortPrintableAscii(fieldManager)) {
      return List.of();
    }
    FieldErrorList errors = new FieldErrorList();
    if (NameRules.bytes(fieldManager) > LONGEST_FIELD_MANAGER) {
      errors.add(FieldError.tooLong("fieldManager", LONGEST_FIELD_MANAGER));
    }
    int position = 0;
    for (int c : fieldManager.codePoints().toArray()) {
      if (!GoUnicode.isPrint(c) && errors.hasRoom()) {
        errors.add(
            FieldError.invalid(
                "fieldManager",
                FieldError.quote(fieldManager),
                String.format("invalid character U+%04X (at position %d)", c, position)));
      }
      position += NameRules.bytes(Character.toString(c));
    }
    return errors.toList();
  }

  /// Makes the name of a field manager from a user agent: its printable characters, cut to the
  /// maximum length.
  public static String fieldManager(String userAgent) {
    if (isShortPrintableAscii(userAgent)) {
      return userAgent;
    }
    StringBuilder manager = new StringBuilder();
    int size = 0;
    for (int c : userAgent.codePoints().toArray()) {
      int length = NameRules.bytes(Character.toString(c));
      if (GoUnicode.isPrint(c)) {
        if (size + length > LONGEST_FIELD_MANAGER) {
          break;
        }
        manager.appendCodePoint(c);
        size += length;
      }
    }
    return manager.toString();
  }

  /// Whether a text is a field manager's name of the usual sort, which needs no further checks.
  private static boolean isShortPrintableAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return text.length() <= LONGEST_FIELD_MANAGER;
  }
}
