package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ObjectValue;
import org.jspecify.annotations.Nullable;

/// The fields that a manager owns, named as in one API version (`fieldpath.VersionedSet` of
/// structured-merge-diff). Immutable.
final class VersionedSet {
  static final VersionedSet EMPTY =
      new VersionedSet(FieldSet.EMPTY, "", /* isApplied= */ false, null);

  private final FieldSet fields;
  private final String apiVersion;
  private final boolean isApplied;
  private @Nullable ObjectValue fieldsV1;

  private VersionedSet(
      FieldSet fields, String apiVersion, boolean isApplied, @Nullable ObjectValue fieldsV1) {
    this.fields = fields;
    this.apiVersion = apiVersion;
    this.isApplied = isApplied;
    this.fieldsV1 = fieldsV1;
  }

  static VersionedSet forApply(FieldSet fields, String apiVersion) {
    return of(fields, apiVersion, /* isApplied= */ true);
  }

  static VersionedSet forUpdate(FieldSet fields, String apiVersion) {
    return of(fields, apiVersion, /* isApplied= */ false);
  }

  /// @param apiVersion the API version in which the fields have these names
  /// @param isApplied whether the operation was Apply rather than Update
  static VersionedSet of(FieldSet fields, String apiVersion, boolean isApplied) {
    return new VersionedSet(fields, apiVersion, isApplied, null);
  }

  /// Returns a set that was decoded, and keeps the encoded form for [#fieldsV1].
  ///
  /// @param fieldsV1 the encoded fields as they were read
  static VersionedSet ofDecoded(
      FieldSet fields, String apiVersion, boolean isApplied, ObjectValue fieldsV1) {
    return new VersionedSet(fields, apiVersion, isApplied, fieldsV1);
  }

  /// Returns a copy with other fields; this set if they are the same instance.
  VersionedSet with(FieldSet other) {
    return Values.identical(other, fields) ? this : of(other, apiVersion, isApplied);
  }

  FieldSet fields() {
    return fields;
  }

  String apiVersion() {
    return apiVersion;
  }

  boolean isApplied() {
    return isApplied;
  }

  /// Returns the fields encoded as `FieldsV1`: in the form from which they were decoded, if there
  /// is one.
  ObjectValue fieldsV1() {
    ObjectValue encoded = fieldsV1;
    if (encoded == null) {
      encoded = FieldsV1.encode(fields);
      fieldsV1 = encoded;
    }
    return encoded;
  }
}
