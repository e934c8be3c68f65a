package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Collection;
import java.util.List;

/// Reads JSON as kube-apiserver does. Numbers are 64-bit integers if they fit, else 64-bit floats
/// that keep their text. The last of several fields with the same name wins, and the path of such
/// duplicates is reported. Each byte of malformed UTF-8 is read as U+FFFD. Nothing may follow the
/// value.
///
/// Thread-safe.
public final class JsonReader {
  /// The deepest nesting that is accepted: much deeper than real objects, but not too deep for the
  /// stack of a thread that runs recursive code.
  public static final int MAX_DEPTH = 1_100;

  /// More than [#MAX_DEPTH], since the server adds fields to objects before it stores them.
  static final int MAX_STORED_DEPTH = 2 * MAX_DEPTH;

  /// The most errors that Go's strict decoder collects.
  static final int MAX_STRICT_ERRORS = 100;

  /// Go's message for nesting that is too deep.
  public static final String TOO_DEEP = "exceeded max depth";

  private JsonReader() {}

  /// Reads a JSON value.
  ///
  /// @throws MalformedException if the bytes are not JSON
  public static Value read(byte[] json) throws MalformedException {
    return parse(json).value();
  }

  /// Reads an object that this server stored.
  ///
  /// @throws IllegalStateException if the bytes are not a JSON object
  public static ObjectValue readStored(byte[] json) {
    try {
      if (JsonTreeParser.parseStored(json) instanceof ObjectValue object) {
        return object;
      }
      throw new IllegalStateException("a stored value is not an object");
    } catch (MalformedException e) {
      throw new IllegalStateException("a stored value is not JSON", e);
    }
  }

  /// @throws MalformedException if the bytes are not JSON
  public static ParsedDocument parse(byte[] json) throws MalformedException {
    return JsonTreeParser.parseReceived(json);
  }

  /// Returns the strict decoding errors (`fieldValidation`) of a document that [#parse] accepted,
  /// in document order and worded as Go's decoder words them.
  ///
  /// @param unknown the paths of fields that the document's type does not have
  public static List<String> strictErrors(byte[] json, Collection<String> unknown) {
    try {
      return StrictDecodingErrors.find(json, unknown);
    } catch (MalformedException e) {
      throw new IllegalArgumentException("the document is not JSON", e);
    }
  }

  /// Returns true only if reading the JSON of a value gives the same value. That is uncertain for
  /// floating-point numbers, which may become integers, and for surrogates, which may be unpaired.
  /// Also returns false for a value that [may be too deep][NestingDepth] for the caller's stack.
  public static boolean readsBackUnchanged(Value value) {
    return readsBackUnchanged(value, NestingDepth.MAX_LEVELS);
  }

  private static boolean readsBackUnchanged(Value value, int levels) {
    return switch (value) {
      case TextValue text -> !hasSurrogate(text.text());
      case NumberValue number -> number instanceof NumberValue.IntegerNumber;
      case BoolValue _, NullValue _ -> true;
      case ListValue list -> {
        boolean unchanged = levels > 0;
        for (int i = 0; i < list.size() && unchanged; i++) {
          unchanged = readsBackUnchanged(list.items().get(i), levels - 1);
        }
        yield unchanged;
      }
      case ObjectValue object -> {
        boolean unchanged = levels > 0;
        for (int i = 0; i < object.size() && unchanged; i++) {
          unchanged =
              !hasSurrogate(object.nameAt(i)) && readsBackUnchanged(object.valueAt(i), levels - 1);
        }
        yield unchanged;
      }
    };
  }

  private static boolean hasSurrogate(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return true;
      }
    }
    return false;
  }

  /// Returns whether a value is nested deeper than [#MAX_DEPTH].
  public static boolean isTooDeep(Value value) {
    return isDeeper(value, MAX_DEPTH);
  }

  private static boolean isDeeper(Value value, int levels) {
    boolean deeper = false;
    if (value instanceof ObjectValue object) {
      deeper = levels == 0;
      for (int i = 0; i < object.size() && !deeper; i++) {
        deeper = isDeeper(object.valueAt(i), levels - 1);
      }
    } else if (value instanceof ListValue list) {
      deeper = levels == 0;
      for (int i = 0; i < list.size() && !deeper; i++) {
        deeper = isDeeper(list.get(i), levels - 1);
      }
    }
    return deeper;
  }
}
