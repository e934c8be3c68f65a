package io.binnacle.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.module.SimpleModule;

/// Lets records contain the SPI's JSON trees and [Bytes], and writes floats as trees do.
final class SpiValues {
  private SpiValues() {}

  static SimpleModule module() {
    return new SimpleModule()
        .addSerializer(Value.class, new TreeSerializer())
        .addSerializer(Double.class, new FloatSerializer())
        .addSerializer(double.class, new FloatSerializer())
        .addDeserializer(Value.class, new TreeDeserializer<>(Value.class))
        .addDeserializer(ObjectValue.class, new TreeDeserializer<>(ObjectValue.class))
        .setMixInAnnotation(Bytes.class, BytesAsArray.class);
  }

  /// Jackson applies these annotations to the same methods of [Bytes].
  abstract static class BytesAsArray {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Bytes wrap(byte[] array) {
      return Bytes.wrap(array);
    }

    @JsonValue
    abstract byte[] unsafeArray();
  }

  /// Writes `0` and `0.0001` where Java has `0.0` and `1.0E-4`.
  private static final class FloatSerializer extends ValueSerializer<Double> {
    @Override
    public void serialize(Double number, JsonGenerator out, SerializationContext context) {
      out.writeNumber(NumberValue.of(number.doubleValue()).toJson());
    }
  }

  private static final class TreeSerializer extends ValueSerializer<Value> {
    @Override
    public void serialize(Value value, JsonGenerator out, SerializationContext context) {
      out.writeRawValue(value.toJson());
    }
  }

  private static final class TreeDeserializer<T extends Value> extends ValueDeserializer<T> {
    private final Class<T> type;

    TreeDeserializer(Class<T> type) {
      this.type = type;
    }

    @Override
    public T deserialize(JsonParser in, DeserializationContext context) {
      Value value = readTree(in);
      if (!type.isInstance(value)) {
        throw MismatchedInputException.from(in, type, "not an object");
      }
      return type.cast(value);
    }

    @Override
    public Object getEmptyValue(DeserializationContext context) {
      return ObjectValue.empty();
    }
  }

  private static Value readTree(JsonParser in) {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        ObjectValue.Builder object = ObjectValue.builder();
        while (in.nextValue() != JsonToken.END_OBJECT) {
          object.put(in.currentName(), readTree(in));
        }
        yield object.build();
      }
      case START_ARRAY -> {
        List<Value> items = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          items.add(readTree(in));
        }
        yield new ListValue(items);
      }
      case VALUE_STRING -> Value.of(in.getString());
      case VALUE_TRUE, VALUE_FALSE -> Value.of(in.getBooleanValue());
      case VALUE_NULL -> NullValue.NULL;
      default ->
          switch (in.getNumberType()) {
            case INT, LONG -> Value.of(in.getLongValue());
            default -> new NumberValue.FloatNumber(in.getDoubleValue(), in.getString());
          };
    };
  }
}
