package io.binnacle.kernel.catalog;

import io.binnacle.spi.value.ObjectValue;

/// An update of an object, as validation and warnings need it.
///
/// @param subresource the subresource that the request writes; empty for the object itself
/// @param object the object after the update
/// @param shown the object as error messages print it
/// @param comparable the stored object in the notation of the changed one, so that the two can be
///   compared: `1` becomes `1000m` where the changed object has `1000m`
/// @param old the stored object
/// @param valid the stored object if these rules have accepted all its subtrees; otherwise empty
public record ObjectUpdate(
    String subresource,
    ObjectValue object,
    ObjectValue shown,
    ObjectValue comparable,
    ObjectValue old,
    ObjectValue valid) {

  /// Returns the update that writes an object back as it is stored, with nothing known to be valid.
  public static ObjectUpdate unchanged(ObjectValue stored) {
    return new ObjectUpdate("", stored, stored, stored, stored, ObjectValue.empty());
  }

  public ObjectUpdate knowingValid(ObjectValue known) {
    return new ObjectUpdate(subresource, object, shown, comparable, old, known);
  }
}
