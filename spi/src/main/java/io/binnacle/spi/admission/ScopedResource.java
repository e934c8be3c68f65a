package io.binnacle.spi.admission;

import io.binnacle.spi.model.GroupVersionResource;

/// A resource, and whether its objects are in namespaces.
///
/// @since 1.2
public record ScopedResource(GroupVersionResource resource, boolean namespaced) {}
