package io.binnacle.auth;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads claims whose types are standardized. A null claim counts as missing, but a claim of
/// another type is an error: ignoring it would lift a restriction.
public record RegisteredClaims(ObjectValue payload) {
  private static final Pattern NUMBER =
      Pattern.compile("-?(?:0|[1-9][0-9]*+)(?:\\.[0-9]++)?(?:[eE][-+]?[0-9]++)?");

  /// Tens of millions of years: well within the range of an `Instant`.
  private static final double MAX_SECONDS = 1e15;

  /// Returns a string claim; empty if it is missing.
  public String text(String name) throws InvalidTokenException {
    return textOf(name, claim(name));
  }

  /// Returns the claim `aud`, which is a string or a list of strings.
  public List<String> audiences() throws InvalidTokenException {
    Value claim = claim("aud");
    if (!(claim instanceof ListValue list)) {
      return claim == NullValue.NULL ? List.of() : List.of(textOf("aud", claim));
    }
    List<String> audiences = new ArrayList<>();
    for (Value item : list.items()) {
      audiences.add(textOf("aud", item));
    }
    return List.copyOf(audiences);
  }

  /// Returns a time in whole seconds. As in go-oidc, the number may be in a string.
  public Optional<Instant> time(String name) throws InvalidTokenException {
    Value claim = claim(name);
    if (claim == NullValue.NULL) {
      return Optional.empty();
    }
    double seconds = seconds(claim).orElseThrow(() -> wrongType(name, "a time"));
    if (Math.abs(seconds) > MAX_SECONDS) {
      throw wrongType(name, "a time");
    }
    return Optional.of(Instant.ofEpochSecond((long) seconds));
  }

  private static Optional<Double> seconds(Value claim) {
    if (claim instanceof NumberValue number) {
      return Optional.of(number.asDouble());
    }
    return claim instanceof TextValue(String text) && NUMBER.matcher(text).matches()
        ? Optional.of(Double.parseDouble(text))
        : Optional.empty();
  }

  private Value claim(String name) {
    return payload.get(name).orElse(NullValue.NULL);
  }

  private static String textOf(String name, Value value) throws InvalidTokenException {
    if (value instanceof TextValue(String text)) {
      return text;
    }
    if (value == NullValue.NULL) {
      return "";
    }
    throw wrongType(name, "a string");
  }

  private static InvalidTokenException wrongType(String name, String expected) {
    return new InvalidTokenException("failed to unmarshal claims: " + name + " is not " + expected);
  }
}
