package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.release.ClusterVersion;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.threads.TimerCoalescing;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a running server that the store has another Kubernetes version now, and responds to the
/// [PreflightSurvey] of other servers. Thread-safe.
public final class VersionMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(VersionMonitor.class);

  /// Covers the keys of the [ClusterVersion] and the requests of the survey.
  private static final KeyRange KEYS = KeyRange.prefix(Bytes.utf8("/binnacle/kubernetes-"));

  private static final Duration CHECK_DELAY = Duration.ofSeconds(2);

  /// For a watch that stalls, or is ahead of the local reads. Shorter than the survey's timeout.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

  private final Store store;
  private final ServerVersions servers;
  private final KubernetesRelease served;
  private final PreflightSurvey survey;
  private final Consumer<KubernetesRelease> listener;

  // Guarded by this.
  private long seenChange;
  private KubernetesRelease recorded;

  /// @param listener receives each new version of the store
  public VersionMonitor(
      Store store,
      ServerVersions servers,
      PreflightSurvey survey,
      Consumer<KubernetesRelease> listener) {
    this.store = store;
    this.servers = servers;
    this.served = servers.served();
    this.survey = survey;
    this.listener = listener;
    this.recorded = served;
  }

  /// Runs until interrupted. A server without others does not need it.
  public void run() throws InterruptedException {
    while (true) {
      try {
        // On a shared store, another watch would cost a query for each commit.
        if (servers.areMembers()) {
          follow();
        } else {
          check();
        }
      } catch (SpiException | RuntimeException e) {
        LOG.atDebug().setCause(e).log("cannot check the cluster's Kubernetes version; retrying");
      }
      TimerCoalescing.sleep(CHECK_DELAY);
    }
  }

  /// Checks now and after each change, until the watch ends.
  private void follow() throws SpiException, InterruptedException {
    Signal signal = new Signal();
    long revision = store.revision(Consistency.LOCAL);
    try (Subscription _ = store.watch(KEYS, revision, WatchOptions.usual(), signal)) {
      do {
        check();
      } while (signal.await());
    }
  }

  private void check() throws SpiException {
    // First, because the other two steps write, which fails while the store is full.
    notice();
    servers.register();
    survey.respondIfRequested();
  }

  private static final class Signal implements ChangeListener {
    private final Semaphore changes = new Semaphore(0);
    private volatile boolean hasEnded;

    @Override
    public void changed(ChangeBatch batch) {
      if (!batch.events().isEmpty()) {
        changes.release();
      }
    }

    @Override
    public void ended(Optional<StorageException> cause) {
      hasEnded = true;
      changes.release();
    }

    /// Waits until the next check is due, and returns false if the watch has ended.
    boolean await() throws InterruptedException {
      changes.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      changes.drainPermits();
      return !hasEnded;
    }
  }

  /// Returns the last [ClusterVersion#changedAt] that this server has noticed, or 0.
  synchronized long lastChange() {
    return seenChange;
  }

  /// Logs the store's version if it has changed.
  synchronized void notice() throws SpiException {
    if (ClusterVersion.lastChange(store) <= seenChange) {
      return;
    }
    ClusterVersion version = ClusterVersion.read(store);
    seenChange = version.changedAt();
    if (version.release().equals(recorded)) {
      return;
    }
    recorded = version.release();
    listener.accept(recorded);
    if (recorded.equals(served)) {
      LOG.atInfo()
          .addKeyValue("version", served)
          .log("the cluster has returned to the Kubernetes version of this server");
    } else {
      LOG.atWarn()
          .addKeyValue("served", served)
          .addKeyValue("cluster", recorded)
          .log("the cluster has another Kubernetes version now; restart this server to serve it");
    }
  }
}
