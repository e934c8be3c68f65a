package io.binnacle.server.runtime;

import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.spi.model.GroupVersionResource;

/// Finds the built-in resources whose objects a server only keeps. Pure.
public final class DormantResources {
  private DormantResources() {}

  /// Returns whether a built-in resource is dormant, and no custom resource has taken its address.
  public static boolean isDormant(ResourceCatalog catalog, GroupVersionResource address) {
    return catalog.enabled().find(address).isEmpty()
        && OptionalApis.isDormant(catalog.features(), address);
  }
}
