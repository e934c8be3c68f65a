package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;

/// The counterpart of [JsonReader]. The encoder is in the SPI ([Value#toJson]), so that plugins
/// write the same bytes as the server. Thread-safe.
public final class JsonWriter {
  private JsonWriter() {}

  /// Writes compact JSON without a line break at the end.
  public static byte[] write(Value value) {
    return value.toJsonBytes();
  }

  /// Writes compact JSON as a String.
  public static String text(Value value) {
    return value.toJson();
  }

  /// Writes JSON indented by two spaces, for `?pretty=true`.
  public static byte[] pretty(Value value) {
    return value.toPrettyJson().getBytes(StandardCharsets.UTF_8);
  }
}
