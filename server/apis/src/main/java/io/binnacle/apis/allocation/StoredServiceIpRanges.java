package io.binnacle.apis.allocation;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Deadline;
import java.util.ArrayList;
import java.util.List;

/// Reads the ranges of ServiceCIDRs that are ready. Thread-safe.
public final class StoredServiceIpRanges implements ServiceIpRanges {
  /// ServiceCIDRs are in no namespace.
  private static final String NO_NAMESPACE = "";

  private final ObjectStore store;
  private final ResourceDefinition serviceCidrs;

  public StoredServiceIpRanges(ObjectStore store, ResourceCatalog catalog) {
    this.store = store;
    this.serviceCidrs =
        catalog
            .find(new GroupVersionResource("networking.k8s.io", "v1", "servicecidrs"))
            .orElseThrow();
  }

  /// The ranges of the default ServiceCIDR come first; others are used when it is full.
  @Override
  public List<ServiceIpRange> readyRanges(Freshness freshness) {
    List<ServiceIpRange> ranges = new ArrayList<>();
    ListVersion version =
        switch (freshness) {
          case CACHED -> new ListVersion.Any();
          case NEWEST -> new ListVersion.Latest();
        };
    for (ObjectVersion stored :
        store.snapshot(serviceCidrs, version, Deadline.usual()).in(NO_NAMESPACE)) {
      if (ServiceCidrs.isReady(stored.value())) {
        boolean isDefault = stored.key().name().equals(ServiceCidrs.DEFAULT_NAME);
        ranges.addAll(isDefault ? 0 : ranges.size(), ServiceCidrs.ranges(stored.value()));
      }
    }
    return ranges;
  }
}
