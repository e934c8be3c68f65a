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
public record ObjectUpdate(
    String subresource,
    ObjectValue object,
    ObjectValue shown,
    ObjectValue comparable,
    ObjectValue old) {}
