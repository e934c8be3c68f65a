package io.binnacle.json;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes Binnacle's own JSON documents as records. Kubernetes objects stay trees, which
/// a record can hold as a [Value] or an [ObjectValue].
///
/// - Components are written in their order, except for empty `Optional`s. `Bytes` are base64.
/// - As in Go, a missing or null member is read as false, zero or empty. It is an error if the type
///   has no such value, or if the component has `@JsonProperty(required = true)`.
/// - A member of another JSON type is an error: `"1"` is not a number.
/// - A record's constructor rejects values with an [IllegalArgumentException].
///
/// Thread-safe.
public final class Json {
  private static final JsonMapper MAPPER = MapperSettings.newMapper();

  private Json() {}

  /// For Javalin's `JavalinJackson3`.
  public static JsonMapper mapper() {
    return MAPPER;
  }

  public static byte[] write(Object document) {
    return MAPPER.writeValueAsBytes(document);
  }

  public static String text(Object document) {
    return MAPPER.writeValueAsString(document);
  }

  /// Converts a record to a tree, for the code that prints, sends and patches Kubernetes objects.
  public static ObjectValue tree(Object document) {
    return MAPPER.readValue(write(document), ObjectValue.class);
  }

  /// Ignores unknown members, which a newer release may have added. [JsonReader] checks the syntax
  /// and the limits, so that they are the same for all JSON.
  public static <T> T read(byte[] json, Class<T> type) throws MalformedException {
    return read(JsonReader.read(json), type);
  }

  public static <T> T read(Value json, Class<T> type) throws MalformedException {
    return bind(json, MAPPER.readerFor(type), type);
  }

  /// Reads a document that a server has stored.
  ///
  /// @throws IllegalStateException if it does not fit the type
  public static <T> T readStored(Value json, Class<T> type) {
    try {
      return read(json, type);
    } catch (MalformedException e) {
      throw new IllegalStateException("a stored value is invalid: " + e.getMessage(), e);
    }
  }

  /// Rejects unknown members, for documents that users write.
  public static <T> T readStrictly(Value json, Class<T> type) throws MalformedException {
    return bind(
        json, MAPPER.readerFor(type).with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), type);
  }

  private static <T> T bind(Value json, ObjectReader reader, Class<T> type)
      throws MalformedException {
    if (json instanceof NullValue) {
      throw new MalformedException(BindingErrors.mustBe(type));
    }
    try {
      return type.cast(reader.readValue(json.toJsonBytes()));
    } catch (InvalidDefinitionException e) {
      throw new IllegalStateException("cannot bind JSON to " + type.getName(), e);
    } catch (JacksonException e) {
      throw new MalformedException(BindingErrors.describe(e));
    }
  }
}
