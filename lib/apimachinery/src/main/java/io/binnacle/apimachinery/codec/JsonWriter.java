package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;

/// The counterpart of [JsonReader]. The encoder is in the SPI ([Value#toJson]), so that plugins
/// write the same bytes as the server. Thread-safe.
public final class JsonWriter {
  private static final long LONG_INDENTATION = 4 << 20;
  private static final long MAX_GROWTH = 10;

  private JsonWriter() {}

  /// Writes compact JSON without a line break at the end.
  public static byte[] write(Value value) {
    return value.toJsonBytes();
  }

  /// Writes compact JSON as a String.
  public static String text(Value value) {
    return value.toJson();
  }

  /// Writes JSON indented by two spaces, for `?pretty=true`. Writes compact JSON if the indentation
  /// would be long and many times its size: it can turn a deeply nested megabyte into a gigabyte.
  public static byte[] pretty(Value value) {
    long spaces = indentation(value, 0);
    if (spaces > LONG_INDENTATION) {
      byte[] compact = write(value);
      if (spaces > MAX_GROWTH * compact.length) {
        return compact;
      }
    }
    return value.toPrettyJson().getBytes(StandardCharsets.UTF_8);
  }

  /// Returns about how many spaces the lines of a value begin with.
  private static long indentation(Value value, int depth) {
    long spaces = 2L * depth;
    if (value instanceof ObjectValue object) {
      for (int i = 0; i < object.size(); i++) {
        spaces += indentation(object.valueAt(i), depth + 1);
      }
    } else if (value instanceof ListValue list) {
      for (Value item : list) {
        spaces += indentation(item, depth + 1);
      }
    }
    return spaces;
  }
}
