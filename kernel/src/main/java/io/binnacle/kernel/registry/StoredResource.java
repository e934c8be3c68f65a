package io.binnacle.kernel.registry;

import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.resource.ResourceDefinition;
import java.time.Duration;

/// A resource, and how its objects are converted when they are stored and read.
///
/// @param conversion converts between the version of the definition and the storage version
/// @param timeToLive the time after its last write at which an object expires; zero for never
public record StoredResource(
    ResourceDefinition definition, StorageConversion conversion, Duration timeToLive) {
  /// For a resource whose objects do not expire.
  public StoredResource(ResourceDefinition definition, StorageConversion conversion) {
    this(definition, conversion, Duration.ZERO);
  }

  /// Returns this resource with objects that expire.
  public StoredResource expiringAfter(Duration newTimeToLive) {
    return new StoredResource(definition, conversion, newTimeToLive);
  }

  /// Takes the definition and the conversion from a served resource.
  public static StoredResource of(ServedResource resource) {
    return new StoredResource(resource.definition(), resource.storageConversion());
  }
}
