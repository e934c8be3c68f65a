package io.binnacle.apis.core.event;

import io.binnacle.apis.conversion.Conversion;
import io.binnacle.apis.conversion.FieldPathMapping;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// Converts Events between `events.k8s.io/v1` and the core group, which has the same fields under
/// older names.
final class EventConversion implements Conversion {
  private static final FieldPathMapping FIELDS =
      FieldPathMapping.of(
          "metadata",
          "regarding involvedObject",
          "note message",
          "deprecatedSource source",
          "deprecatedFirstTimestamp firstTimestamp",
          "deprecatedLastTimestamp lastTimestamp",
          "deprecatedCount count",
          "reportingController reportingComponent",
          "reportingInstance",
          "reason",
          "type",
          "eventTime",
          "series",
          "action",
          "related");

  @Override
  public GroupVersionResource storage() {
    return GroupVersionResource.core("events");
  }

  @Override
  public ObjectValue toStorage(ObjectValue served) {
    return FIELDS
        .forward(served)
        .with("kind", Value.of("Event"))
        .with("apiVersion", Value.of("v1"));
  }

  @Override
  public ObjectValue fromStorage(ObjectValue stored) {
    return FIELDS
        .backward(stored)
        .with("kind", Value.of("Event"))
        .with("apiVersion", Value.of("events.k8s.io/v1"));
  }
}
