package io.binnacle.apis.allocation;

import io.binnacle.apimachinery.apply.FieldManager;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.apimachinery.name.RandomUuids;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.random.RandomGenerator;

/// Makes the objects that stand for the addresses and node ports of Services in the store.
/// Thread-safe.
public final class AllocationObjects {
  private static final GroupVersionResource IP_ADDRESSES =
      new GroupVersionResource("networking.k8s.io", "v1", "ipaddresses");

  private static final String FIELD_MANAGER = "kube-apiserver";

  private final ServedResource addresses;
  private final Clock clock;
  private final RandomGenerator random;

  public AllocationObjects(ResourceCatalog catalog, Clock clock, RandomGenerator random) {
    this.addresses = catalog.findServed(IP_ADDRESSES).orElseThrow();
    this.clock = clock;
    this.random = random;
  }

  public ResourceDefinition resource(Allocation.Type type) {
    return switch (type) {
      case IP_ADDRESS -> addresses.definition();
      case NODE_PORT -> StoredAllocations.NODE_PORTS;
    };
  }

  public ObjectValue object(Allocation allocation, ObjectKey owner) {
    ObjectValue.Builder metadata = ObjectValue.builder();
    metadata.put("name", allocation.item());
    metadata.put("uid", RandomUuids.next(random).toString());
    metadata.put("creationTimestamp", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    if (allocation.type() == Allocation.Type.IP_ADDRESS) {
      metadata.put("labels", ServiceAllocations.ipAddressLabels(allocation.item()));
    }
    ObjectValue parent =
        ObjectValue.builder()
            .put("resource", StoredAllocations.SERVICES)
            .put("namespace", owner.namespace())
            .put("name", owner.name())
            .build();
    GroupVersionKind kind = resource(allocation.type()).kind();
    ObjectValue object =
        ObjectValue.builder()
            .put("kind", kind.kind())
            .put("apiVersion", kind.apiVersion())
            .put("metadata", metadata.build())
            .put("spec", ObjectValue.of("parentRef", parent))
            .build();
    // Clients cannot read the objects of node ports.
    return allocation.type() == Allocation.Type.IP_ADDRESS ? withFieldManager(object) : object;
  }

  private ObjectValue withFieldManager(ObjectValue address) {
    FieldManager manager = addresses.fieldManagers().of("");
    return manager.update(manager.zero(), address, FIELD_MANAGER, clock.instant());
  }
}
