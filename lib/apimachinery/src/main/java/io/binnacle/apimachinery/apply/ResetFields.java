package io.binnacle.apimachinery.apply;

import java.util.function.Predicate;

/// The fields that an endpoint resets to their old values, with all below them. No manager comes to
/// own them through this endpoint.
///
/// @param otherVersions the other API versions in which this holds. The managers of the remaining
///   versions still see changes of the fields.
public record ResetFields(FieldSet fields, Predicate<String> otherVersions) {
  public static final ResetFields NONE = only();

  /// Resets these fields, each written like `metadata.labels`.
  public static ResetFields only(String... paths) {
    return new ResetFields(FieldSet.ofPaths(paths), _ -> true);
  }

  /// Returns a copy that holds only for the API version of the endpoint.
  public ResetFields inOwnVersion() {
    return inOwnVersionAnd(_ -> false);
  }

  /// Returns a copy that holds for the API version of the endpoint, and for some others.
  public ResetFields inOwnVersionAnd(Predicate<String> apiVersions) {
    return new ResetFields(fields, apiVersions);
  }

  /// Returns the fields of a set that the endpoint does not reset.
  FieldSet filter(FieldSet set) {
    return set.outside(fields);
  }
}
