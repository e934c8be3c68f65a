package io.binnacle.apimachinery.apply;

/// The fields that an endpoint resets to their old values. No manager comes to own them through
/// this endpoint (`GetResetFields` of upstream's strategies). Immutable.
public sealed interface ResetFields {

  /// Resets nothing.
  ResetFields NONE = new ResetOnly(FieldSet.EMPTY);

  /// Returns the filter that resets these fields, each written like `metadata.labels`.
  static ResetFields only(String... paths) {
    FieldSet fields = FieldSet.EMPTY;
    for (String path : paths) {
      fields = fields.union(FieldSet.ofNames(path.split("\\.", -1)));
    }
    return new ResetOnly(fields);
  }

  /// Returns the fields of a set that the endpoint does not reset.
  FieldSet filter(FieldSet set);

  /// Resets fields, but the managers of other API versions still see their changes.
  record InOwnVersion(ResetFields fields) implements ResetFields {
    @Override
    public FieldSet filter(FieldSet set) {
      return fields.filter(set);
    }
  }

  /// Resets these fields and all below them.
  record ResetOnly(FieldSet fields) implements ResetFields {
    @Override
    public FieldSet filter(FieldSet set) {
      return set.recursiveDifference(fields);
    }
  }
}
