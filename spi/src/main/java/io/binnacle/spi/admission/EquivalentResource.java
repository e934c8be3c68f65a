package io.binnacle.spi.admission;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;

/// A resource through which the object of a request can also be read and written, such as
/// `autoscaling/v1 horizontalpodautoscalers` for a request to `autoscaling/v2`.
///
/// @param resource the resource
/// @param kind the kind of the objects in requests to the resource; for a subresource the kind of
///   that
public record EquivalentResource(GroupVersionResource resource, GroupVersionKind kind) {}
