package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A protobuf message as its fields, for messages that are no Kubernetes objects. Immutable.
public final class ProtobufMessage {
  private final List<Field> fields;

  /// A field; a number has no content.
  private record Field(int id, long number, Bytes content, WireType type) {}

  private enum WireType {
    VARINT,
    FIXED64,
    DELIMITED
  }

  private ProtobufMessage(List<Field> fields) {
    this.fields = List.copyOf(fields);
  }

  public static ProtobufMessage read(byte[] bytes) throws MalformedException {
    List<Field> fields = new ArrayList<>();
    ProtobufFieldReader reader = new ProtobufFieldReader(bytes, 0, bytes.length);
    while (reader.next()) {
      if (reader.isDelimited()) {
        fields.add(
            new Field(reader.number(), 0, Bytes.wrap(reader.readBytes()), WireType.DELIMITED));
      } else if (reader.isFixed64()) {
        fields.add(
            new Field(reader.number(), reader.readFixed64(), Bytes.empty(), WireType.FIXED64));
      } else {
        fields.add(new Field(reader.number(), reader.readVarint(), Bytes.empty(), WireType.VARINT));
      }
    }
    return new ProtobufMessage(fields);
  }

  /// Returns a field's content; empty if the message does not have it.
  public Bytes bytes(int id) {
    List<Bytes> all = all(id);
    return all.isEmpty() ? Bytes.empty() : all.getLast();
  }

  public String text(int id) {
    return bytes(id).utf8();
  }

  /// Returns all values of a repeated field.
  public List<Bytes> all(int id) {
    return fields.stream().filter(field -> field.id() == id).map(Field::content).toList();
  }

  /// Returns a number; 0 if the message does not have it.
  public long number(int id) {
    return fields.stream()
        .filter(field -> field.id() == id && field.type() != WireType.DELIMITED)
        .mapToLong(Field::number)
        .reduce(0, (_, last) -> last);
  }

  /// Returns a map from texts to bytes.
  public Map<String, Bytes> map(int id) throws MalformedException {
    Map<String, Bytes> entries = new LinkedHashMap<>();
    for (Bytes entry : all(id)) {
      ProtobufMessage pair = read(entry.unsafeArray());
      entries.put(pair.text(1), pair.bytes(2));
    }
    return entries;
  }

  public static Builder builder() {
    return new Builder();
  }

  /// Collects fields in ascending order. Empty ones are left out, as protobuf does.
  public static final class Builder {
    private final List<Field> fields = new ArrayList<>();

    public Builder put(int id, Bytes content) {
      if (content.length() > 0) {
        fields.add(new Field(id, 0, content, WireType.DELIMITED));
      }
      return this;
    }

    public Builder put(int id, String text) {
      return put(id, Bytes.utf8(text));
    }

    public Builder put(int id, long number) {
      if (number != 0) {
        fields.add(new Field(id, number, Bytes.empty(), WireType.VARINT));
      }
      return this;
    }

    public Builder put(int id, Builder message) {
      return put(id, Bytes.wrap(message.toBytes()));
    }

    public Builder put(int id, Map<String, Bytes> entries) {
      new TreeMap<>(entries)
          .forEach((key, value) -> put(id, new Builder().put(1, key).put(2, value)));
      return this;
    }

    public Builder putFixed64(int id, long number) {
      if (number != 0) {
        fields.add(new Field(id, number, Bytes.empty(), WireType.FIXED64));
      }
      return this;
    }

    public byte[] toBytes() {
      ProtobufFieldWriter writer = new ProtobufFieldWriter();
      for (Field field : fields.reversed()) {
        switch (field.type()) {
          case VARINT -> writer.writeVarint(field.id(), field.number());
          case FIXED64 -> writer.writeFixed64(field.id(), field.number());
          case DELIMITED -> writer.writeBytes(field.id(), field.content().unsafeArray());
        }
      }
      return writer.toBytes();
    }
  }
}
