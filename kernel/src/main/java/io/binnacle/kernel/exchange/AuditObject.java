package io.binnacle.kernel.exchange;

import io.binnacle.spi.value.ObjectValue;
import java.util.function.Supplier;

/// The API object that the audit log records as the `responseObject` of a response. Immutable.
public sealed interface AuditObject {
  /// For responses without an API object, such as metrics.
  AuditObject NONE = new None();

  /// For responses whose body is the object in JSON, without line breaks but at the end.
  AuditObject BODY = new Body();

  /// No API object.
  record None() implements AuditObject {}

  /// The body itself.
  record Body() implements AuditObject {}

  /// A Status, of a failure or of a success.
  record StatusObject(ObjectValue status) implements AuditObject {}

  /// The object in JSON, for a response whose body has another format.
  ///
  /// @param json encodes the object without line breaks; called only if the audit log records it
  record Json(Supplier<ContentBody> json) implements AuditObject {}
}
