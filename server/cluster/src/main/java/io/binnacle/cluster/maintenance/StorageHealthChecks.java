package io.binnacle.cluster.maintenance;

import io.binnacle.kernel.health.HealthCheck;
import io.binnacle.kernel.health.HealthEndpoint;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// The health checks of the store. The checks of a replicated or shared store do not affect
/// `/livez`: a restart of this process would not restore a quorum or a database. Thread-safe.
public final class StorageHealthChecks {
  /// With a larger lag, consistent reads would time out.
  public static final Duration LARGEST_LAG = Duration.ofSeconds(5);

  /// As long as a write waits for a Raft leader.
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(3);

  private final StorageBackend storage;
  private final ElectionAwareHealth storeHealth;
  private final BooleanSupplier open;

  /// @param open whether the store was opened
  public StorageHealthChecks(StorageBackend storage, BooleanSupplier open) {
    this.storage = storage;
    this.storeHealth = new ElectionAwareHealth(storage::health, ELECTION_TIMEOUT);
    this.open = open;
  }

  /// The checks under this server's own names.
  public List<HealthCheck> ownChecks() {
    return List.of(
        new HealthCheck("storage", HealthEndpoint.ALL_BUT_LIVEZ, this::storageFailure),
        new HealthCheck("quorum", HealthEndpoint.ALL_BUT_LIVEZ, this::quorumFailure));
  }

  /// The same checks under the names that kube-apiserver has for etcd.
  public List<HealthCheck> etcdChecks() {
    return List.of(
        new HealthCheck("etcd", HealthEndpoint.ALL_BUT_LIVEZ, this::storageFailure),
        new HealthCheck("etcd", Set.of(HealthEndpoint.LIVEZ), this::localFailure),
        new HealthCheck("etcd-readiness", Set.of(HealthEndpoint.READYZ), this::quorumFailure));
  }

  /// Why a store that only this server uses has failed. A restart of this process may repair it.
  private Optional<String> localFailure() {
    return open.getAsBoolean() && storage.leadership().isEmpty()
        ? storageFailure()
        : Optional.empty();
  }

  private Optional<String> storageFailure() {
    StorageHealth health = storeHealth.get();
    return health.readable()
        ? Optional.empty()
        : Optional.of(reason(health, "the store cannot be read"));
  }

  private Optional<String> quorumFailure() {
    return quorumFailure(storeHealth.get());
  }

  /// Why the store has no quorum, or this member is behind.
  public static Optional<String> quorumFailure(StorageHealth health) {
    if (!health.leader()) {
      return Optional.of(reason(health, "no leader is known"));
    }
    if (!health.readable()) {
      return Optional.of(reason(health, "reads are not confirmed by a quorum"));
    }
    if (health.lag().compareTo(LARGEST_LAG) > 0) {
      return Optional.of(
          "this member is "
              + health.lag().toMillis()
              + " ms behind the leader; the limit is "
              + LARGEST_LAG.toMillis()
              + " ms");
    }
    return Optional.empty();
  }

  private static String reason(StorageHealth health, String defaultReason) {
    return health.message().isEmpty() ? defaultReason : health.message();
  }
}
