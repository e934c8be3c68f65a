package io.binnacle.apimachinery.schema;

/// The type of a field that accepts any JSON value and keeps it as it was sent: `RawExtension`,
/// `JSON`, `FieldsV1`.
///
/// @param objectOnly whether it must be an object, as for `RawExtension` and `FieldsV1`
public record AnySchema(boolean objectOnly) implements Schema {}
