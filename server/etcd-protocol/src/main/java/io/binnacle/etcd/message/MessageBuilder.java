package io.binnacle.etcd.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.spi.value.Bytes;

/// Builds a protobuf message, or the part of one, that has no generated class.
public final class MessageBuilder {
  private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

  public MessageBuilder number(int field, long value) {
    fields.mergeField(field, UnknownFieldSet.Field.newBuilder().addVarint(value).build());
    return this;
  }

  public MessageBuilder bytes(int field, ByteString value) {
    fields.mergeLengthDelimitedField(field, value);
    return this;
  }

  public Bytes encode() {
    return Bytes.wrap(build().toByteArray());
  }

  UnknownFieldSet build() {
    return fields.build();
  }

  Message message() {
    return Empty.newBuilder().setUnknownFields(build()).build();
  }
}
