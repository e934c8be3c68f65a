package io.binnacle.apimachinery.yaml;

/// A parsed document with its aliases not expanded.
///
/// @param depth the deepest nesting of collections, without what aliases refer to
/// @param hasAliases whether it has aliases
public record YamlDocument(YamlNode root, int depth, boolean hasAliases) {}
