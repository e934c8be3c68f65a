package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// JSON for a reader of YAML 1.1, such as server-side apply. That version of YAML is not a superset
/// of JSON: it rejects or changes some characters, escapes and keys. Pure.
public final class JsonAsYaml {
  /// YAML looks no further for the colon that makes a string a key.
  private static final int LONGEST_KEY = 1000;

  private static final char DELETE = 0x7f;
  private static final char LAST_CONTROL = 0x9f;
  private static final char LINE_SEPARATOR = 0x2028;
  private static final char PARAGRAPH_SEPARATOR = 0x2029;
  private static final char BYTE_ORDER_MARK = 0xfeff;

  /// Stands for bytes that are not UTF-8. The two code points after it are not characters.
  private static final char REPLACEMENT = 0xfffd;

  private JsonAsYaml() {}

  /// Returns true only if [YamlReader] reads the same value as [JsonReader], provided that the text
  /// is JSON without duplicate keys.
  public static boolean readsAlike(byte[] json) {
    int keyStart = 0;
    boolean brokeLine = false;
    for (int i = 0; i < json.length; i++) {
      switch (json[i]) {
        case '"' -> {
          keyStart = i;
          brokeLine = false;
          i = endOfPortableString(json, i + 1);
          if (i < 0) {
            return false;
          }
        }
        case '\n', '\r' -> brokeLine = true;
        case ':' -> {
          if (brokeLine || i - keyStart > LONGEST_KEY) {
            return false;
          }
        }
        default -> {}
      }
    }
    return true;
  }

  /// Returns the position of the closing quote; -1 if YAML may read the string differently.
  private static int endOfPortableString(byte[] json, int start) {
    boolean isPrintableAscii = true;
    for (int i = start; i < json.length; i++) {
      byte next = json[i];
      if (next == '"') {
        return isPrintableAscii || isPortable(json, start, i) ? i : -1;
      }
      if (next == '\\' && !isYamlEscape(json, ++i)) {
        return -1;
      }
      isPrintableAscii &= next > 0 && next != DELETE;
    }
    return -1;
  }

  /// YAML cannot escape a slash or a surrogate.
  private static boolean isYamlEscape(byte[] json, int letter) {
    if (letter + 2 >= json.length || json[letter] == '/') {
      return false;
    }
    return json[letter] != 'u'
        || Character.toLowerCase(json[letter + 1]) != 'd'
        || json[letter + 2] < '8';
  }

  private static boolean isPortable(byte[] json, int start, int end) {
    return new String(json, start, end - start, StandardCharsets.UTF_8)
        .chars()
        .noneMatch(JsonAsYaml::needsEscape);
  }

  private static boolean needsEscape(int character) {
    return (character >= DELETE && character <= LAST_CONTROL)
        || character == LINE_SEPARATOR
        || character == PARAGRAPH_SEPARATOR
        || character == BYTE_ORDER_MARK
        || character >= REPLACEMENT;
  }

  /// Returns JSON whose strings YAML reads unchanged.
  public static byte[] write(Value value) {
    byte[] json = JsonWriter.write(value);
    if (readsAlike(json)) {
      return json;
    }
    StringBuilder escaped = new StringBuilder(json.length);
    for (char next : new String(json, StandardCharsets.UTF_8).toCharArray()) {
      if (needsEscape(next)) {
        escaped.append("\\u").append(HexFormat.of().toHexDigits(next));
      } else {
        escaped.append(next);
      }
    }
    return escaped.toString().getBytes(StandardCharsets.UTF_8);
  }
}
