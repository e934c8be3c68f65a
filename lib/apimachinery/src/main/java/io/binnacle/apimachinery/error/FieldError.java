package io.binnacle.apimachinery.error;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.spi.model.Status;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/// A validation error of a field, worded as apimachinery's `field.Error`.
///
/// @param type the type of error
/// @param path the field, e.g. `spec.containers[0].name`; `[]` for the whole object, as Go prints
///   an empty path
/// @param body the message after the path, e.g. `Required value: name is needed`
public record FieldError(Type type, String path, String body) {

  public FieldError {
    path = path.isEmpty() ? "[]" : path;
  }

  /// The types of errors, with the `reason` of their causes and the beginning of their messages.
  public enum Type {
    NOT_FOUND("FieldValueNotFound", "Not found"),
    REQUIRED("FieldValueRequired", "Required value"),
    DUPLICATE("FieldValueDuplicate", "Duplicate value"),
    INVALID("FieldValueInvalid", "Invalid value"),
    NOT_SUPPORTED("FieldValueNotSupported", "Unsupported value"),
    FORBIDDEN("FieldValueForbidden", "Forbidden"),
    TOO_LONG("FieldValueTooLong", "Too long"),
    TOO_MANY("FieldValueTooMany", "Too many"),
    TOO_SHORT("FieldValueTooShort", "Too short"),
    TOO_FEW("FieldValueTooFew", "Too few"),
    INTERNAL("InternalError", "Internal error"),
    TYPE_INVALID("FieldValueTypeInvalid", "Invalid value");

    private final String reason;
    private final String messagePrefix;

    Type(String reason, String messagePrefix) {
      this.reason = reason;
      this.messagePrefix = messagePrefix;
    }
  }

  public static FieldError required(String path, String detail) {
    return withoutValue(Type.REQUIRED, path, detail);
  }

  public static FieldError forbidden(String path, String detail) {
    return withoutValue(Type.FORBIDDEN, path, detail);
  }

  /// A value that breaks a rule.
  ///
  /// @param value the value as Go prints it: strings quoted, numbers and booleans not
  public static FieldError invalid(String path, String value, String detail) {
    return withValue(Type.INVALID, path, value, detail);
  }

  /// A value of the wrong type.
  ///
  /// @param value the value as Go prints it
  public static FieldError typeInvalid(String path, String value, String detail) {
    return withValue(Type.TYPE_INVALID, path, value, detail);
  }

  /// A value that must not appear twice.
  ///
  /// @param value the value as Go prints it
  public static FieldError duplicate(String path, String value) {
    return withValue(Type.DUPLICATE, path, value, "");
  }

  /// A value that refers to something that does not exist.
  ///
  /// @param value the value as Go prints it
  public static FieldError notFound(String path, String value) {
    return withValue(Type.NOT_FOUND, path, value, "");
  }

  /// A value that is not in the set of supported ones.
  ///
  /// @param value the value as Go prints it
  /// @param supported the supported values, in the order of the message
  public static FieldError notSupported(String path, String value, List<String> supported) {
    String values = supported.stream().map(FieldError::quote).collect(Collectors.joining(", "));
    return withValue(
        Type.NOT_SUPPORTED, path, value, values.isEmpty() ? "" : "supported values: " + values);
  }

  public static FieldError tooLong(String path, int maxLength) {
    return withoutValue(
        Type.TOO_LONG,
        path,
        "may not be more than " + maxLength + (maxLength == 1 ? " byte" : " bytes"));
  }

  public static FieldError tooShort(String path, long min) {
    return withoutValue(
        Type.TOO_SHORT,
        path,
        "must be at least " + min + (min == 1 ? " character" : " characters"));
  }

  public static FieldError tooFew(String path, int actual, long min) {
    return withValue(
        Type.TOO_FEW,
        path,
        Integer.toString(actual),
        "must have at least " + min + (min == 1 ? " item" : " items"));
  }

  public static FieldError tooMany(String path, int actual, int max) {
    return withValue(
        Type.TOO_MANY,
        path,
        Integer.toString(actual),
        "must have at most " + max + (max == 1 ? " item" : " items"));
  }

  /// The field could not be checked.
  public static FieldError internal(String path, String detail) {
    return withoutValue(Type.INTERNAL, path, detail);
  }

  /// An error whose message does not show the value.
  public static FieldError withoutValue(Type type, String path, String detail) {
    return new FieldError(type, path, type.messagePrefix + (detail.isEmpty() ? "" : ": " + detail));
  }

  private static FieldError withValue(Type type, String path, String value, String detail) {
    return new FieldError(
        type, path, type.messagePrefix + ": " + value + (detail.isEmpty() ? "" : ": " + detail));
  }

  /// Quotes a text as Go's `%q`.
  public static String quote(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    text.codePoints()
        .forEach(
            c -> {
              switch (c) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                case 7 -> quoted.append("\\a");
                case '\b' -> quoted.append("\\b");
                case '\f' -> quoted.append("\\f");
                case 11 -> quoted.append("\\v");
                default -> {
                  if (c < 0x20 || c == 0x7f) {
                    quoted.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
                  } else if (!GoUnicode.isPrint(c)) {
                    quoted.append(String.format(c > 0xffff ? "\\U%08x" : "\\u%04x", c));
                  } else {
                    quoted.appendCodePoint(c);
                  }
                }
              }
            });
    return quoted.append('"').toString();
  }

  /// Joins errors as apimachinery's `Aggregate` does: each once, several in brackets.
  public static String aggregate(List<FieldError> errors) {
    return AggregateError.message(errors.stream().map(FieldError::toString).distinct().toList());
  }

  public Status.Cause toCause() {
    return new Status.Cause(type.reason, body, path);
  }

  @Override
  public String toString() {
    return path + ": " + body;
  }

  @Override
  public int hashCode() {
    return SeededHash.of(type, path, body);
  }
}
