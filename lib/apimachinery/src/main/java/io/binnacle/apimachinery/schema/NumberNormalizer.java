package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue.FloatNumber;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Normalizes floats to their values after encoding and decoding them as JSON, so that an object
/// equals its copy in a response. Pure.
public final class NumberNormalizer {
  private static final int MAX_INTEGER_LENGTH = 20;

  private NumberNormalizer() {}

  /// Normalizes a value that Go decodes to numbers and formats again: `1E5` and `100000.0` become
  /// the integer `100000`, `1.50` becomes `1.5`. Returns the value itself if it has no floats, the
  /// usual case.
  public static Value normalize(Value value) {
    return normalize(value, NullValue.NULL);
  }

  /// Like [#normalize(Value)], but returns the value itself if it has floats only in objects and
  /// lists that it shares with another.
  ///
  /// @param known the [counterpart][Subtrees] of the value in a normalized object
  public static Value normalize(Value value, Value known) {
    return hasFloats(value, known) ? mapFloats(value, NumberNormalizer::withGoText) : value;
  }

  /// Normalizes a value that Go has decoded but not yet encoded again: `1.0` is written as `1`, but
  /// stays a float, which does not equal the integer.
  ///
  /// @param known the [counterpart][Subtrees] of the value in a normalized object
  public static Value normalizeKeepingTypes(Value value, Value known) {
    return hasFloats(value, known)
        ? mapFloats(value, sent -> new FloatNumber(sent.number()))
        : value;
  }

  /// Normalizes a value whose text Go keeps, as in `runtime.RawExtension`: numbers stay written as
  /// they were sent.
  public static Value normalizeKeepingText(Value value) {
    return hasFloats(value, NullValue.NULL)
        ? mapFloats(value, NumberNormalizer::toIntegerIfWhole)
        : value;
  }

  private static boolean hasFloats(Value value, Value known) {
    return switch (value) {
      case FloatNumber _ -> true;
      case ObjectValue object when !Subtrees.isSame(object, known) -> {
        boolean found = false;
        for (int i = 0; i < object.size() && !found; i++) {
          found = hasFloats(object.valueAt(i), Subtrees.memberCounterpart(object, i, known));
        }
        yield found;
      }
      case ListValue list when !Subtrees.isSame(list, known) -> {
        boolean found = false;
        for (int i = 0; i < list.size() && !found; i++) {
          found = hasFloats(list.get(i), Subtrees.itemCounterpart(list, i, known));
        }
        yield found;
      }
      default -> false;
    };
  }

  private static Value mapFloats(Value value, Function<FloatNumber, Value> number) {
    return switch (value) {
      case FloatNumber floating -> number.apply(floating);
      case ObjectValue object -> {
        ObjectValue.Builder members = ObjectValue.builder(object.size());
        for (int i = 0; i < object.size(); i++) {
          members.append(object.nameAt(i), mapFloats(object.valueAt(i), number));
        }
        yield members.build();
      }
      case ListValue list -> {
        List<Value> items = new ArrayList<>(list.size());
        for (Value item : list.items()) {
          items.add(mapFloats(item, number));
        }
        yield new ListValue(items);
      }
      default -> value;
    };
  }

  private static Value withGoText(FloatNumber sent) {
    // The new number has the text that Go writes.
    return toIntegerIfWhole(new FloatNumber(sent.number()));
  }

  /// Converts a float to an integer if its text is one, such as `100000`. Plugins may create such
  /// floats.
  private static Value toIntegerIfWhole(FloatNumber number) {
    String text = number.text();
    if (text.length() > MAX_INTEGER_LENGTH
        || !text.chars().allMatch(c -> c == '-' || (c >= '0' && c <= '9'))) {
      return number;
    }
    BigInteger whole = new BigInteger(text);
    return whole.bitLength() < Long.SIZE ? new IntegerNumber(whole.longValueExact()) : number;
  }
}
