package io.binnacle.apimachinery.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.BufferRecycler;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.core.util.RecyclerPool;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Reads JSON as kube-apiserver does. Numbers are 64-bit integers if they fit, else 64-bit floats
/// that keep their text. The last of several fields with the same name wins, and the path of such
/// duplicates is reported. Malformed UTF-8 is read as U+FFFD. Nothing may follow the value.
///
/// Thread-safe.
public final class JsonReader {
  /// The deepest nesting that is accepted: much deeper than real objects, but not too deep for the
  /// stack of a thread that runs recursive code.
  public static final int MAX_DEPTH = 1_100;

  /// More than [#MAX_DEPTH], since the server adds fields to objects before it stores them.
  private static final int MAX_STORED_DEPTH = 2 * MAX_DEPTH;

  /// The most errors that Go's strict decoder collects.
  static final int MAX_STRICT_ERRORS = 100;

  /// Go's message for nesting that is too deep.
  public static final String TOO_DEEP = "exceeded max depth";

  /// Holds one set of buffers for each document that was parsed at the same time. Jackson's default
  /// is one for each thread, which every virtual thread would allocate and keep.
  private static final RecyclerPool<BufferRecycler> BUFFERS =
      JsonRecyclerPools.newConcurrentDequePool();

  private static final JsonFactory RECEIVED = factory(MAX_DEPTH);
  private static final JsonFactory STORED = factory(MAX_STORED_DEPTH);

  private JsonReader() {}

  private static JsonFactory factory(int maxDepth) {
    return JsonFactory.builder()
        .recyclerPool(BUFFERS)
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(maxDepth)
                .maxStringLength(Integer.MAX_VALUE)
                .maxNameLength(Integer.MAX_VALUE)
                .maxNumberLength(1000)
                .build())
        .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
        // Jackson's table of names fails on many names with equal hashes.
        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
        .build();
  }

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
      if (parse(json, STORED).value() instanceof ObjectValue object) {
        return object;
      }
      throw new IllegalStateException("a stored value is not an object");
    } catch (MalformedException e) {
      throw new IllegalStateException("a stored value is not JSON", e);
    }
  }

  /// @throws MalformedException if the bytes are not JSON
  public static ParsedDocument parse(byte[] json) throws MalformedException {
    return parse(json, RECEIVED);
  }

  /// Returns the strict decoding errors (`fieldValidation`) of a document that [#parse] accepted,
  /// in document order and worded as Go's decoder words them.
  ///
  /// @param unknown the paths of fields that the document's type does not have
  public static List<String> strictErrors(byte[] json, Collection<String> unknown) {
    try (JsonParser parser = RECEIVED.createParser(new String(json, StandardCharsets.UTF_8))) {
      return StrictDecodingErrors.find(parser, unknown);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ParsedDocument parse(byte[] json, JsonFactory factory) throws MalformedException {
    // Like Go: UTF-8 only, with U+FFFD for malformed bytes.
    String text = new String(json, StandardCharsets.UTF_8);
    boolean hasEscapes = text.contains("\\u");
    if (hasEscapes && factory.equals(RECEIVED)) {
      checkEscapes(text, json);
    }
    DocumentReader reader = new DocumentReader(hasEscapes && mayHaveSurrogates(text));
    try (JsonParser parser = factory.createParser(text)) {
      JsonToken first = parser.nextToken();
      if (first == null) {
        throw new JsonParseException(parser, "there is no value");
      }
      Value value = reader.readValue(parser, first);
      if (parser.nextToken() != null) {
        throw new JsonParseException(parser, "there is more than one value");
      }
      return new ParsedDocument(value, reader.duplicates);
    } catch (StreamConstraintsException e) {
      int maxDepth = factory.streamReadConstraints().getMaxNestingDepth();
      throw new MalformedException(
          reader.depth >= maxDepth - 1 ? TOO_DEEP : "a number has too many digits");
    } catch (JsonProcessingException e) {
      // Go's scanner reads ahead and reports another position than Jackson does.
      Optional<String> goMessage = JsonSyntaxChecker.error(json);
      throw new MalformedException(goMessage.orElseGet(e::getOriginalMessage));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns whether the text may have escaped surrogates; only then are strings checked for
  /// unpaired ones. `contains` is fast, since the JVM compares many bytes at once.
  private static boolean mayHaveSurrogates(String text) {
    return text.contains("\\ud") || text.contains("\\uD");
  }

  /// Jackson takes a character for a hexadecimal digit if its low byte is one.
  private static void checkEscapes(String text, byte[] json) throws MalformedException {
    for (int at = text.indexOf("\\u"); at >= 0; at = text.indexOf("\\u", at + 2)) {
      for (int i = at + 2; i < Math.min(at + 6, text.length()); i++) {
        if (text.charAt(i) > 0xff) {
          // The backslash may itself be escaped.
          Optional<String> error = JsonSyntaxChecker.error(json);
          if (error.isPresent()) {
            throw new MalformedException(error.get());
          }
          return;
        }
      }
    }
  }

  /// Returns true only if reading the JSON of a value gives the same value. That is uncertain for
  /// floating-point numbers, which may become integers, and for surrogates, which may be unpaired.
  public static boolean readsBackUnchanged(Value value) {
    return switch (value) {
      case TextValue text -> !hasSurrogate(text.text());
      case NumberValue number -> number instanceof NumberValue.IntegerNumber;
      case BoolValue _, NullValue _ -> true;
      case ListValue list -> list.items().stream().allMatch(JsonReader::readsBackUnchanged);
      case ObjectValue object -> {
        for (int i = 0; i < object.size(); i++) {
          if (hasSurrogate(object.nameAt(i)) || !readsBackUnchanged(object.valueAt(i))) {
            yield false;
          }
        }
        yield true;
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

  /// Reads one document and keeps the path of the current value, to report duplicate fields.
  private static final class DocumentReader {
    /// The field names on the path of the current value, by depth.
    private String[] names = new String[16];

    /// The list indexes on the path of the current value, by depth; -1 where it leads through a
    /// field.
    private int[] indexes = new int[16];

    private int depth;
    private final List<String> duplicates = new ArrayList<>();
    private final PathBudget paths = new PathBudget();
    private final boolean mayHaveSurrogates;

    DocumentReader(boolean mayHaveSurrogates) {
      this.mayHaveSurrogates = mayHaveSurrogates;
    }

    /// Replaces unpaired surrogates by U+FFFD, as Go does.
    private String replaceUnpaired(String text) {
      return mayHaveSurrogates ? UnpairedSurrogates.replace(text) : text;
    }

    Value readValue(JsonParser parser, JsonToken token) throws IOException {
      return switch (token) {
        case START_OBJECT -> readObject(parser);
        case START_ARRAY -> readList(parser);
        case VALUE_STRING -> new TextValue(replaceUnpaired(parser.getText()));
        case VALUE_TRUE -> BoolValue.TRUE;
        case VALUE_FALSE -> BoolValue.FALSE;
        case VALUE_NULL -> NullValue.NULL;
        case VALUE_NUMBER_INT -> readInteger(parser);
        case VALUE_NUMBER_FLOAT -> readFloat(parser);
        case END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
            throw new IllegalStateException("no value begins with " + token);
      };
    }

    private ObjectValue readObject(JsonParser parser) throws IOException {
      ObjectValue.Builder object = ObjectValue.builder();
      descend();
      indexes[depth] = -1;
      for (String next = parser.nextFieldName(); next != null; next = parser.nextFieldName()) {
        String name = JsonNameCache.intern(replaceUnpaired(next));
        names[depth] = name;
        Value value = readValue(parser, parser.nextToken());
        if (object.has(name)) {
          reportDuplicate();
          object.put(name, value);
        } else {
          object.append(name, value);
        }
      }
      depth--;
      return object.build();
    }

    private ListValue readList(JsonParser parser) throws IOException {
      JsonToken token = parser.nextToken();
      if (token == JsonToken.END_ARRAY) {
        return ListValue.empty();
      }
      List<Value> items = new ArrayList<>();
      descend();
      for (; token != JsonToken.END_ARRAY; token = parser.nextToken()) {
        indexes[depth] = items.size();
        items.add(readValue(parser, token));
      }
      depth--;
      return new ListValue(items);
    }

    private void descend() {
      depth++;
      if (depth == names.length) {
        names = Arrays.copyOf(names, depth * 2);
        indexes = Arrays.copyOf(indexes, depth * 2);
      }
    }

    private void reportDuplicate() {
      if (duplicates.size() < MAX_STRICT_ERRORS && paths.isLeft()) {
        String path = paths.spend(path());
        if (!duplicates.contains(path)) {
          duplicates.add(path);
        }
      }
    }

    private String path() {
      StringBuilder path = new StringBuilder();
      for (int i = 1; i <= depth; i++) {
        if (indexes[i] >= 0) {
          path.append('[').append(indexes[i]).append(']');
        } else {
          path.append(path.isEmpty() ? "" : ".").append(names[i]);
        }
      }
      return path.toString();
    }

    private static NumberValue readInteger(JsonParser parser) throws IOException {
      if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
        return readFloat(parser);
      }
      return NumberValue.of(parser.getLongValue());
    }

    private static NumberValue readFloat(JsonParser parser) throws IOException {
      double number = parser.getDoubleValue();
      if (!Double.isFinite(number)) {
        throw new JsonParseException(
            parser, "number " + parser.getText() + " cannot be represented");
      }
      return new NumberValue.FloatNumber(number, parser.getText());
    }
  }
}
