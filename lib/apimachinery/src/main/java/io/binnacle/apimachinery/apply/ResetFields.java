package io.binnacle.apimachinery.apply;

/// The fields that an endpoint resets to their old values, with all below them. No manager comes to
/// own them through this endpoint.
///
/// @param inAllVersions false if the managers of other API versions still see changes of them
public record ResetFields(FieldSet fields, boolean inAllVersions) {
  public static final ResetFields NONE = only();

  /// Resets these fields, each written like `metadata.labels`.
  public static ResetFields only(String... paths) {
    return new ResetFields(FieldSet.ofPaths(paths), /* inAllVersions= */ true);
  }

  /// Returns a copy that holds only for the API version of the endpoint.
  public ResetFields inOwnVersion() {
    return new ResetFields(fields, /* inAllVersions= */ false);
  }

  /// Returns the fields of a set that the endpoint does not reset.
  FieldSet filter(FieldSet set) {
    return set.outside(fields);
  }
}
