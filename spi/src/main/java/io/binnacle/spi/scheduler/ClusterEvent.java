package io.binnacle.spi.scheduler;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// A change of an object, after which a rejected pod may be schedulable.
///
/// For pods, `before` is also empty when the pod has just been assigned to a node, and `after` is
/// also empty when the pod has finished or has lost the node that was reserved for it.
///
/// @param before the object before the change; empty if it is new
/// @param after the object after the change; empty if it was deleted
public record ClusterEvent(
    GroupVersionResource resource, Optional<ObjectValue> before, Optional<ObjectValue> after) {}
