package io.binnacle.cluster.maintenance;

import io.binnacle.spi.storage.StorageHealth;
import java.time.Duration;
import java.util.function.Supplier;

/// The health of a store, after waiting for a leader that is being replaced.
///
/// All members are without a leader at the same time. If they failed their health checks then, a
/// load balancer would reject requests that only have to wait. kube-apiserver's check of etcd is a
/// read, which waits too. Thread-safe.
final class ElectionAwareHealth {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final Supplier<StorageHealth> health;
  private final Duration timeout;

  /// Whether the last call ended with a leader. Only the first checks of an outage wait.
  private volatile boolean hadLeader;

  ElectionAwareHealth(Supplier<StorageHealth> health, Duration timeout) {
    this.health = health;
    this.timeout = timeout;
  }

  /// Blocks for at most the timeout, or until the thread is interrupted.
  StorageHealth get() {
    long start = System.nanoTime();
    StorageHealth current = health.get();
    try {
      while (!current.leader() && hadLeader && System.nanoTime() - start < timeout.toNanos()) {
        Thread.sleep(POLL_INTERVAL);
        current = health.get();
      }
      hadLeader = current.leader();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return current;
  }
}
