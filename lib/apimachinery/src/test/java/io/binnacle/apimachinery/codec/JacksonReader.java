package io.binnacle.apimachinery.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/// Reads JSON with Jackson, as a reference for [JsonReader] that shares no code with it.
public final class JacksonReader {
  private static final String REPLACEMENT = "\uFFFD";
  private static final int MAX_DIGITS = 1000;

  /// An escaped backslash or pair of surrogates (group 1), or else an escaped surrogate.
  private static final Pattern ESCAPE =
      Pattern.compile(
          "(\\\\\\\\|\\\\u(?i:d[89ab]HH)\\\\u(?i:d[c-f]HH))|\\\\u(?i:d[89a-f]HH)"
              .replace("H", "\\p{XDigit}"));

  /// Jackson takes some characters outside of ASCII for hexadecimal digits.
  private static final Pattern MALFORMED_ESCAPE = Pattern.compile("\\\\u(?!\\p{XDigit}{4})");

  private static final JsonFactory JACKSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(JsonReader.MAX_DEPTH)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .build())
          .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .build();

  private JacksonReader() {}

  /// Returns empty if the bytes are not JSON, or exceed a limit of [JsonReader].
  public static Optional<Value> read(byte[] json) {
    String text =
        ESCAPE.matcher(decode(json)).replaceAll(found -> found.start(1) < 0 ? REPLACEMENT : "$1");
    if (MALFORMED_ESCAPE.matcher(text.replace("\\\\", "-")).find()) {
      return Optional.empty();
    }
    try (JsonParser parser = JACKSON.createParser(ObjectReadContext.empty(), text)) {
      if (parser.nextToken() == null) {
        return Optional.empty();
      }
      Value value = readValue(parser);
      return parser.nextToken() == null ? Optional.of(value) : Optional.empty();
    } catch (IOException | JacksonException rejected) {
      return Optional.empty();
    }
  }

  /// Replaces each byte at which no character begins.
  private static String decode(byte[] utf8) {
    StringBuilder text = new StringBuilder();
    int at = 0;
    while (at < utf8.length) {
      int leadingOnes = Integer.numberOfLeadingZeros(~utf8[at] & 0xff) - 24;
      byte[] bytes = Arrays.copyOfRange(utf8, at, at + Math.clamp(leadingOnes, 1, 4));
      String character = new String(bytes, UTF_8);
      boolean isValid = Arrays.equals(character.getBytes(UTF_8), bytes);
      text.append(isValid ? character : REPLACEMENT);
      at += isValid ? bytes.length : 1;
    }
    return text.toString();
  }

  private static Value readValue(JsonParser parser) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        ObjectValue.Builder object = ObjectValue.builder();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
          String name = parser.currentName();
          parser.nextToken();
          object.put(name, readValue(parser));
        }
        yield object.build();
      }
      case START_ARRAY -> {
        List<Value> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          items.add(readValue(parser));
        }
        yield new ListValue(items);
      }
      case VALUE_STRING -> Value.of(parser.getString());
      case VALUE_TRUE, VALUE_FALSE -> Value.of(parser.getBooleanValue());
      case VALUE_NULL -> NullValue.NULL;
      default -> readNumber(parser);
    };
  }

  private static Value readNumber(JsonParser parser) throws IOException {
    String text = parser.getString();
    if (text.chars().filter(Character::isDigit).count() > MAX_DIGITS) {
      throw new IOException("too many digits");
    }
    if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT
        && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
      return Value.of(parser.getLongValue());
    }
    if (Double.isInfinite(parser.getDoubleValue())) {
      throw new IOException("too large");
    }
    return new NumberValue.FloatNumber(parser.getDoubleValue(), text);
  }
}
