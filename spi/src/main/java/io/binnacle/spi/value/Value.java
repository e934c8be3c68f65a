package io.binnacle.spi.value;

/// A JSON value: immutable, thread-safe, compared by content.
public sealed interface Value
    permits ObjectValue, ListValue, TextValue, NumberValue, BoolValue, NullValue {

  static TextValue of(String text) {
    return new TextValue(text);
  }

  static NumberValue of(long number) {
    return NumberValue.of(number);
  }

  static BoolValue of(boolean flag) {
    return flag ? BoolValue.TRUE : BoolValue.FALSE;
  }

  /// Returns this value as JSON on one line, exactly as the server writes it. Members keep their
  /// order. As in Go, `<`, `>`, `&`, U+2028 and U+2029 are escaped, and an unpaired surrogate
  /// becomes U+FFFD. `toString()` does not return JSON.
  ///
  /// ```java
  /// ObjectValue.of("kind", Value.of("Event")).toJson(); // {"kind":"Event"}
  /// ```
  default String toJson() {
    return JsonEncoder.text(this);
  }

  /// Returns [#toJson] in UTF-8, in a new array.
  default byte[] toJsonBytes() {
    return JsonEncoder.write(this);
  }

  /// Like [#toJson], with one member or item per line, indented by two spaces.
  default String toPrettyJson() {
    return JsonEncoder.pretty(this);
  }
}
