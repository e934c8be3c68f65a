package io.binnacle.etcd.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.etcd.json.FieldType.Field;
import io.binnacle.etcd.json.FieldType.Scalar;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/// Writes a protobuf response as etcd's gateway does: with the `.proto` field names, without fields
/// that have their default value, and with 64-bit numbers as strings.
///
/// It builds no tree of values, which would put several more copies of a large range on the heap.
public final class JsonResponses {
  private final OutputStream out;

  private JsonResponses(OutputStream out) {
    this.out = out;
  }

  public static void write(ByteString protobuf, FieldType.Message type, OutputStream out)
      throws IOException {
    new JsonResponses(out).message(protobuf, type);
  }

  private void message(ByteString protobuf, FieldType.Message type) throws IOException {
    CodedInputStream input = protobuf.newCodedInput();
    input.enableAliasing(true);
    UnknownFieldSet message = UnknownFieldSet.parseFrom(input);
    String separator = "";
    write("{");
    for (Field field : type.fields().get()) {
      UnknownFieldSet.Field wire = message.getField(field.number());
      List<?> values =
          wire.getVarintList().isEmpty() ? wire.getLengthDelimitedList() : wire.getVarintList();
      if (!values.isEmpty() && (field.isRepeated() || !isDefault(field, values.getLast()))) {
        write(separator + '"' + field.name() + "\":");
        if (field.isRepeated()) {
          list(field.type(), values);
        } else {
          value(field.type(), values.getLast());
        }
        separator = ",";
      }
    }
    write("}");
  }

  private static boolean isDefault(Field field, Object value) {
    return !(field.type() instanceof FieldType.Message)
        && (value.equals(0L) || value.equals(ByteString.EMPTY));
  }

  private void list(FieldType type, List<?> values) throws IOException {
    String separator = "[";
    for (Object value : values) {
      write(separator);
      value(type, value);
      separator = ",";
    }
    write("]");
  }

  /// @param value a `Long` or a `ByteString`, as the type is encoded
  private void value(FieldType type, Object value) throws IOException {
    switch (type) {
      case FieldType.Message message -> message((ByteString) value, message);
      case FieldType.Enumeration(List<String> names) -> {
        int number = ((Long) value).intValue();
        write(number >= 0 && number < names.size() ? '"' + names.get(number) + '"' : "" + number);
      }
      case Scalar.BOOL -> write("true");
      case Scalar.INT64 -> write("\"" + value + '"');
      case Scalar.UINT64 -> write('"' + Long.toUnsignedString((Long) value) + '"');
      case Scalar.UINT32 -> write(Integer.toUnsignedString(((Long) value).intValue()));
      case Scalar.STRING -> out.write(Value.of(((ByteString) value).toStringUtf8()).toJsonBytes());
      case Scalar.BYTES -> {
        write("\"");
        out.write(Base64.getEncoder().encode(((ByteString) value).toByteArray()));
        write("\"");
      }
    }
  }

  private void write(String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }
}
