package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.release.ClusterVersion;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Store;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a running server that the store has another Kubernetes version now, and responds to the
/// [ReadinessSurvey] of other servers. Thread-safe.
public final class VersionMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(VersionMonitor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final Store store;
  private final KubernetesRelease served;
  private final ReadinessSurvey survey;
  private final Consumer<KubernetesRelease> listener;

  // Guarded by this.
  private long seenChange;
  private KubernetesRelease recorded;

  /// @param listener receives each new version of the store
  public VersionMonitor(
      Store store,
      KubernetesRelease served,
      ReadinessSurvey survey,
      Consumer<KubernetesRelease> listener) {
    this.store = store;
    this.served = served;
    this.survey = survey;
    this.listener = listener;
    this.recorded = served;
  }

  /// Runs until interrupted. A server without others does not need it.
  public void run() throws InterruptedException {
    while (true) {
      Thread.sleep(POLL_INTERVAL);
      try {
        survey.respondIfRequested();
        notice();
      } catch (SpiException | RuntimeException e) {
        LOG.atDebug().setCause(e).log("cannot check the cluster's Kubernetes version; retrying");
      }
    }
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
