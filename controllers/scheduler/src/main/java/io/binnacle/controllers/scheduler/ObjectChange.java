package io.binnacle.controllers.scheduler;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import java.util.Optional;

/// A change of an object that an informer has reported.
record ObjectChange(
    GroupVersionResource resource, Optional<ObjectValue> before, Optional<ObjectValue> after) {
  static ObjectChange ofPod(Optional<Pod> before, Optional<Pod> after) {
    return new ObjectChange(Pod.TYPE.resource(), before.map(Pod::json), after.map(Pod::json));
  }
}
