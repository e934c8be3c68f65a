package io.binnacle.apimachinery.schema;

/// The type of a string, number, boolean or other scalar value.
public record ScalarSchema(ScalarType type) implements Schema {}
