package io.binnacle.apis.kind;

/// The deprecation of a kind in one API version.
///
/// @param warning the warning for every request
/// @param removedRelease the Kubernetes version that no longer serves it; empty if none is planned
public record Deprecation(String warning, String removedRelease) {}
