package io.binnacle.apimachinery.schema;

/// The type of a map with string keys.
///
/// @param value the type of the values
/// @param atomic whether server-side apply replaces it as a whole (`x-kubernetes-map-type: atomic`)
public record MapSchema(Schema value, boolean atomic) implements Schema {}
