package io.binnacle.cluster.presence;

import io.binnacle.apis.bootstrap.ObjectReconciler;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Renews this server's identity Lease and, on the leader, deletes expired ones. Confined to the
/// thread that runs it.
public final class IdentityLeaseController {
  private static final Logger LOG = LoggerFactory.getLogger(IdentityLeaseController.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final Duration DELETION_INTERVAL = Duration.ofHours(1);
  private static final GroupVersionResource LEASES =
      new GroupVersionResource("coordination.k8s.io", "v1", "leases");
  private static final GroupVersionKind LEASE =
      new GroupVersionKind("coordination.k8s.io", "v1", "Lease");

  private final String server;
  private final String holder;
  private final ObjectReconciler reconciler;
  private final ObjectReconciler leaderReconciler;
  private final ObjectReader objects;
  private final BooleanSupplier isLeader;
  private final ServerTime time;
  private long nextDeletion;

  /// Why the last renewal was refused. The same reason is not logged again.
  private Optional<String> lastRefusal = Optional.empty();

  /// @param server the server's name, unique in its cluster
  /// @param leaderReconciler deletes the expired Leases of other servers
  /// @param isLeader whether this server is the leader, which deletes expired Leases
  public IdentityLeaseController(
      String server,
      ObjectReconciler reconciler,
      ObjectReconciler leaderReconciler,
      ObjectReader objects,
      BooleanSupplier isLeader,
      ServerTime time,
      RandomGenerator random) {
    this.server = server;
    this.holder =
        IdentityLease.nameOf(server) + "_" + new UUID(random.nextLong(), random.nextLong());
    this.reconciler = reconciler;
    this.leaderReconciler = leaderReconciler;
    this.objects = objects;
    this.isLeader = isLeader;
    this.time = time;
    this.nextDeletion = time.nanoTime();
  }

  /// Runs until interrupted, and then deletes this server's Lease.
  public void run() throws InterruptedException {
    RenewalLoop.run(time, INTERVAL, "cannot maintain identity Leases", this::renew, this::release);
  }

  private void renew() throws SpiException {
    Optional<String> refusal =
        reconciler.tryReconcile(new IdentityLease(server, holder, time.clock().instant()));
    boolean isNew = !refusal.equals(lastRefusal);
    lastRefusal = refusal;
    if (refusal.isPresent()) {
      if (isNew) {
        LOG.atLevel(ShutdownLogging.failureLevel())
            .addKeyValue("cause", refusal.get())
            .log("cannot renew the identity Lease");
      }
    } else if (isLeader.getAsBoolean() && time.nanoTime() - nextDeletion >= 0) {
      deleteExpired();
      nextDeletion = time.nanoTime() + DELETION_INTERVAL.toNanos();
    }
  }

  private void deleteExpired() throws SpiException {
    Optional<String> own = Optional.of(IdentityLease.nameOf(server));
    for (ObjectValue lease : objects.list(LEASES, IdentityLease.NAMESPACE)) {
      // Keeps this server's own Lease: the cache may not have its last renewal yet.
      if (IdentityLease.isIdentity(lease)
          && !lease.text("metadata", "name").equals(own)
          && IdentityLease.hasExpired(lease, time.clock().instant())) {
        leaderReconciler.deleteIfUnchanged(LEASE, lease);
      }
    }
  }

  private void release() throws SpiException {
    Optional<ObjectValue> ownLease =
        objects.get(LEASES, new ObjectKey(IdentityLease.NAMESPACE, IdentityLease.nameOf(server)));
    if (ownLease.isPresent()
        && ownLease.get().text("spec", "holderIdentity").equals(Optional.of(holder))) {
      reconciler.deleteIfUnchanged(LEASE, ownLease.get());
    }
  }
}
