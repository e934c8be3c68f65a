package io.binnacle.apis.conversion;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// Converts between two versions that differ only in their names. Pure.
public record SameFieldsConversion(GroupVersionResource served, GroupVersionResource storage)
    implements Conversion {

  @Override
  public ObjectValue toStorage(ObjectValue object) {
    return object.with("apiVersion", Value.of(storage.apiVersion()));
  }

  @Override
  public ObjectValue fromStorage(ObjectValue stored) {
    return stored.with("apiVersion", Value.of(served.apiVersion()));
  }
}
