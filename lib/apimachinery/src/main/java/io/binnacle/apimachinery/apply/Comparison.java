package io.binnacle.apimachinery.apply;

/// The differences between two objects of a type (`typed.Comparison` of structured-merge-diff). No
/// field is in more than one of the sets.
///
/// @param removed fields that only the first object has
/// @param modified fields that both have, with different values
/// @param added fields that only the second has
record Comparison(FieldSet removed, FieldSet modified, FieldSet added) {
  static final Comparison SAME = new Comparison(FieldSet.EMPTY, FieldSet.EMPTY, FieldSet.EMPTY);

  /// Returns whether there are no differences.
  boolean isSame() {
    return removed.isEmpty() && modified.isEmpty() && added.isEmpty();
  }

  /// Returns the comparison without the fields that the endpoint resets.
  Comparison without(ResetFields resetFields) {
    return isSame()
        ? this
        : new Comparison(
            resetFields.filter(removed), resetFields.filter(modified), resetFields.filter(added));
  }
}
