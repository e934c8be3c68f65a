package io.binnacle.controllers.quota;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.quota.QuotaUsageLookup;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.DeviceClass;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The objects on which the usage of a ResourceClaim depends, from informers, because change
/// triggers compute usage and must not wait for the store. Thread-safe.
final class DeviceClassAndPodCache implements QuotaUsageLookup {

  private final Map<GroupVersionResource, Informer> informers;

  DeviceClassAndPodCache(PluginContext context) {
    this.informers =
        Stream.of(DeviceClass.TYPE.resource(), ResourceClaim.TYPE.resource(), Pod.TYPE.resource())
            .collect(HashTables.toMap(resource -> resource, context::informer));
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
    return Objects.requireNonNull(informers.get(resource)).get(key);
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
    return Objects.requireNonNull(informers.get(resource)).list(namespace);
  }
}
