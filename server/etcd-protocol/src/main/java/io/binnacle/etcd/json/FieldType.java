package io.binnacle.etcd.json;

import java.util.List;
import java.util.function.Supplier;

/// The protobuf types that etcd's messages use.
public sealed interface FieldType {
  enum Scalar implements FieldType {
    BOOL,
    BYTES,
    STRING,
    INT64,
    UINT32,
    UINT64
  }

  /// @param names the names of the values, by number
  record Enumeration(List<String> names) implements FieldType {}

  /// @param fields a supplier, because a transaction can contain transactions
  record Message(Supplier<List<Field>> fields) implements FieldType {}

  /// @param name as in the `.proto` file; responses use it
  /// @param camelCaseName the other spelling that requests can use
  /// @param oneof the full name of the field's `oneof`; empty for none
  record Field(
      int number,
      String name,
      String camelCaseName,
      FieldType type,
      boolean isRepeated,
      String oneof) {}
}
