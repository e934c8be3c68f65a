package io.binnacle.controllers.scheduler;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// A change of an object that an informer has reported.
record ObjectChange(
    GroupVersionResource resource, Optional<ObjectValue> before, Optional<ObjectValue> after) {}
