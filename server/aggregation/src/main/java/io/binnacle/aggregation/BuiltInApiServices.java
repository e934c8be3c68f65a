package io.binnacle.aggregation;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// The APIServices of the built-in APIs, which exist when a server is ready. From then on
/// [LocalApiServiceController] keeps them.
public record BuiltInApiServices(ResourceCatalog builtIn) implements BootstrapObjects {
  @Override
  public List<ObjectValue> bootstrapObjects() {
    return LocalApi.of(builtIn).values().stream().map(LocalApi::apiService).toList();
  }
}
