package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apis.allocation.Allocation;
import io.binnacle.apis.allocation.ServiceAllocations;
import io.binnacle.apis.allocation.StoredAllocations;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.WatchEvent;
import io.binnacle.kernel.registry.Watcher;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the stored allocations agree with the Services, as kube-apiserver's repair loops do. They
/// can differ for three reasons: a user deleted or changed an IPAddress; restored data lacks
/// allocations; or a server of an earlier release was killed after it wrote an allocation and
/// before it wrote the Service. Confined to the thread that runs it.
public final class ServiceAllocationRepair {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceAllocationRepair.class);

  /// Longer than any write takes, so that a write in progress cannot cause a difference in two
  /// successive rounds.
  private static final Duration INTERVAL = Duration.ofMinutes(3);

  private static final String ALL_NAMESPACES = "";
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

  private final ResourceDefinition services;
  private final ObjectStore store;
  private final StoredAllocations allocations;
  private final BooleanSupplier isLeader;

  /// The uids of allocations that were leaked or wrong in the last round.
  private Set<String> suspects = Set.of();

  /// @param isLeader whether this server is the leader; only the leader repairs
  public ServiceAllocationRepair(
      ResourceCatalog catalog,
      ObjectStore store,
      BooleanSupplier isLeader,
      Clock clock,
      RandomGenerator random) {
    this.services = catalog.find(GroupVersionResource.core("services")).orElseThrow();
    this.store = store;
    this.allocations = new StoredAllocations(store, catalog, clock, random);
    this.isLeader = isLeader;
  }

  /// Runs until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      try {
        if (isLeader.getAsBoolean()) {
          repair();
        } else {
          suspects = Set.of();
        }
        restoreUntilNextRound();
      } catch (ApiException e) {
        // Start over: the suspects may have changed meanwhile.
        suspects = Set.of();
        LOG.atLevel(ShutdownLogging.failureLevel())
            .addKeyValue("cause", e.getMessage())
            .log("cannot check the IP and port allocations of Services");
        Thread.sleep(PAUSE_AFTER_FAILURE);
      }
    }
  }

  /// Watches for deleted IPAddresses. If a Service still has the address, restores the IPAddress at
  /// once, before another Service gets the address.
  private void restoreUntilNextRound() throws InterruptedException {
    long end = System.nanoTime() + INTERVAL.toNanos();
    try (Watcher watcher =
        store.watch(
            allocations.resource(Allocation.Type.IP_ADDRESS),
            ALL_NAMESPACES,
            _ -> true,
            new WatchStart.Now(new ListVersion.Any()),
            Deadline.usual())) {
      Watcher.Batch batch;
      do {
        batch = watcher.poll(Math.max(1, end - System.nanoTime()), TimeUnit.NANOSECONDS);
        for (WatchEvent event : batch.events()) {
          if (event.type() == WatchEvent.Type.DELETED && isLeader.getAsBoolean()) {
            restore(event.object());
          }
        }
      } while (!batch.ended() && System.nanoTime() - end < 0);
    }
  }

  /// Creates a deleted IPAddress again if its Service still has the address.
  void restore(ObjectVersion deleted) {
    Allocation allocation = new Allocation(Allocation.Type.IP_ADDRESS, deleted.key().name());
    StoredAllocations.owner(deleted.value())
        .flatMap(
            owner ->
                store.get(services, owner, Long.toString(deleted.revision()), Deadline.usual()))
        .filter(service -> ServiceAllocations.of(service.value()).contains(allocation))
        .ifPresent(service -> create(allocation, service.key()));
  }

  /// Creates missing allocations. Releases leaked allocations and corrects wrong ones, but only
  /// those that the previous round found too.
  void repair() {
    // Read the allocations before the Services: the other way round, the allocation of a Service
    // that is created in between would seem leaked.
    Map<Allocation, ObjectValue> stored = new HashMap<>();
    for (Allocation.Type type : Allocation.Type.values()) {
      for (ObjectVersion object : list(allocations.resource(type))) {
        stored.put(new Allocation(type, object.key().name()), object.value());
      }
    }
    Map<Allocation, Set<ObjectKey>> used = new HashMap<>();
    for (ObjectVersion service : list(services)) {
      for (Allocation allocation : ServiceAllocations.of(service.value())) {
        used.computeIfAbsent(allocation, _ -> new HashSet<>()).add(service.key());
      }
    }
    used.forEach(
        (allocation, users) -> {
          if (!stored.containsKey(allocation)) {
            create(allocation, users.iterator().next());
          }
          if (users.size() > 1) {
            LOG.atError()
                .addKeyValue("item", allocation.item())
                .addKeyValue("services", users)
                .log("duplicate IP or port allocation; recreate all but one of the Services");
          }
        });
    Set<String> wrong = new HashSet<>();
    stored.forEach(
        (allocation, object) -> {
          Set<ObjectKey> users = used.getOrDefault(allocation, Set.of());
          boolean leaked = users.isEmpty() && StoredAllocations.isMadeForService(object);
          if (leaked || (!users.isEmpty() && !matches(allocation, object, users))) {
            String uid = Metadata.uid(object);
            wrong.add(uid);
            if (suspects.contains(uid) && correct(allocation, uid, users)) {
              LOG.atWarn()
                  .addKeyValue("item", allocation.item())
                  .addKeyValue("services", users)
                  .log(
                      leaked
                          ? "released leaked IP or port allocation"
                          : "corrected the owner or labels of an IP or port allocation");
            }
          }
        });
    suspects = wrong;
  }

  private Iterable<ObjectVersion> list(ResourceDefinition resource) {
    return store.snapshot(resource, new ListVersion.Latest(), Deadline.usual()).in(ALL_NAMESPACES);
  }

  private void create(Allocation allocation, ObjectKey service) {
    // The Service may be newer than the allocations that were read: then its allocation exists by
    // now.
    if (allocations.create(allocation, service)) {
      LOG.atWarn()
          .addKeyValue("item", allocation.item())
          .addKeyValue("service", service)
          .log("restored missing IP or port allocation of a Service");
    }
  }

  private boolean matches(Allocation allocation, ObjectValue object, Set<ObjectKey> users) {
    return StoredAllocations.owner(object).filter(users::contains).isPresent()
        && allocations.hasRequiredLabels(allocation, object);
  }

  /// Releases a leaked allocation, or corrects the owner and labels of one in use.
  ///
  /// @param users the Services that use it; empty when it is leaked
  /// @return whether it was still there
  boolean correct(Allocation allocation, String uid, Set<ObjectKey> users) {
    boolean[] found = new boolean[1];
    store.update(
        allocations.resource(allocation.type()),
        StoredAllocations.key(allocation),
        current -> {
          Optional<ObjectValue> stored =
              current.map(ObjectVersion::value).filter(value -> Metadata.uid(value).equals(uid));
          found[0] = stored.isPresent();
          if (stored.isEmpty()) {
            return new UpdateAction.None();
          }
          return users.isEmpty()
              ? new UpdateAction.Delete(stored.get())
              : new UpdateAction.Put(allocations.object(allocation, users.iterator().next()));
        },
        Deadline.usual());
    return found[0];
  }
}
