package io.binnacle.spi.admission;

import io.binnacle.spi.model.GroupVersionResource;

/// A resource, and whether its objects are in namespaces.
public record ScopedResource(GroupVersionResource resource, boolean namespaced) {}
