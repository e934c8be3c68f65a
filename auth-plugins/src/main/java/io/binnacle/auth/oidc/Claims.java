package io.binnacle.auth.oidc;

import io.binnacle.auth.InvalidTokenException;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The claims of a verified token. Immutable. A `description` names the claim in errors.
record Claims(ObjectValue values) {

  boolean has(String claim) {
    return values.has(claim);
  }

  /// @throws InvalidTokenException when the claim is missing or is no text
  String text(String claim, String description) throws InvalidTokenException {
    return switch (requireClaim(claim, description)) {
      case TextValue(String text) -> text;
      case NullValue _ -> "";
      case Value other -> throw unparsable(description, mismatch(other, "string"));
    };
  }

  /// @throws InvalidTokenException when the claim is missing or is neither true nor false
  boolean flag(String claim, String description) throws InvalidTokenException {
    return switch (requireClaim(claim, description)) {
      case BoolValue flag -> flag.flag();
      case NullValue _ -> false;
      case Value other -> throw unparsable(description, mismatch(other, "bool"));
    };
  }

  private Value requireClaim(String claim, String description) throws InvalidTokenException {
    return values.get(claim).orElseThrow(() -> unparsable(description, "claim not present"));
  }

  /// Returns a claim that is a text or a list of texts. As in Go, null in a list is an empty text.
  ///
  /// @throws InvalidTokenException when the claim is missing or is something else
  List<String> texts(String claim, String description) throws InvalidTokenException {
    if (requireClaim(claim, description) instanceof ListValue list
        && list.items().stream()
            .allMatch(item -> item instanceof TextValue || item instanceof NullValue)) {
      return list.items().stream()
          .map(item -> item instanceof TextValue(String text) ? text : "")
          .toList();
    }
    return requireClaim(claim, description) == NullValue.NULL
        ? List.of()
        : List.of(text(claim, description));
  }

  Claims with(String claim, Value value) {
    return new Claims(values.with(claim, value));
  }

  private static InvalidTokenException unparsable(String description, String reason) {
    return new InvalidTokenException("oidc: parse " + description + ": " + reason);
  }

  private static String mismatch(Value value, String expected) {
    return "json: cannot unmarshal "
        + switch (value) {
          case ObjectValue _ -> "object";
          case ListValue _ -> "array";
          case NumberValue _ -> "number";
          case BoolValue _ -> "bool";
          case TextValue _ -> "string";
          case NullValue _ -> "null";
        }
        + " into Go value of type "
        + expected;
  }
}
