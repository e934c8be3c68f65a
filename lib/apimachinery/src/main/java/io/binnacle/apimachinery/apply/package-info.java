/// Server-side apply and `metadata.managedFields`. Pure: functions of values to values.
///
/// A `Shape` says how a value divides into parts, and `Part` presents any value that way: the
/// members of an object and the items of a keyed list or a set, each under a `Step`. Scalars and
/// atomic values have no parts. A `FieldSet` is a tree of steps. The rules on top of these are:
///
/// - `Changes`: which fields a write sets and removes.
/// - `Ownership`: a write takes these fields from all managers. An update then owns the fields that
///   it set. An apply owns the fields that it sent, and conflicts with the owners of those it set.
/// - `Merge`: an apply overlays its configuration on the object.
/// - `Release`: fields that a manager no longer applies are removed, unless someone else owns them.
///
/// `FieldManager` applies these rules to the requests of one endpoint.
@NullMarked
package io.binnacle.apimachinery.apply;

import org.jspecify.annotations.NullMarked;
