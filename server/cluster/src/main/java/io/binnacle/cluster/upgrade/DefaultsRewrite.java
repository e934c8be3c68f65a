package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.cluster.release.ClusterVersion;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.write.ServerUpdate;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.threads.TimerCoalescing;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives the stored objects the defaults of a new version, which kube-apiserver would set on every
/// read. Nothing else in an object changes, so the writes go directly to the store: admission must
/// not see or reject them, and they leave the generation and the field managers alone.
///
/// The leader does this once all running servers serve the version. It keeps no position: after an
/// interruption, the next leader finds nothing to do for the objects that are done. Confined to one
/// thread.
public final class DefaultsRewrite {
  private static final Logger LOG = LoggerFactory.getLogger(DefaultsRewrite.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);
  private static final int TOO_LARGE = 413;

  private final Store store;
  private final ServerVersions servers;
  private final VersionMonitor monitor;
  private final StoredObjects objects;
  private final BooleanSupplier isLeader;

  /// Negative at first, so that the store is read once even if the monitor does not run.
  private long completedChange = -1;

  public DefaultsRewrite(
      Store store,
      ServerVersions servers,
      VersionMonitor monitor,
      StoredObjects objects,
      BooleanSupplier isLeader) {
    this.store = store;
    this.servers = servers;
    this.monitor = monitor;
    this.objects = objects;
    this.isLeader = isLeader;
  }

  /// Runs until interrupted. A server without others has such work only after its own restart, so
  /// it returns when that is done.
  public void run() throws InterruptedException {
    while (true) {
      try {
        if (monitor.lastChange() > completedChange && isLeader.getAsBoolean()) {
          rewriteIfDue();
        }
        if (!servers.mayHaveOthers()) {
          return;
        }
        TimerCoalescing.sleep(POLL_INTERVAL);
      } catch (SpiException | RuntimeException e) {
        boolean isUnavailable =
            e instanceof SpiException known && known.kind() == ErrorKind.UNAVAILABLE;
        // Health checks and the store's own log report an unavailable store.
        (isUnavailable ? LOG.atDebug() : LOG.atWarn())
            .addKeyValue("cause", e.getMessage())
            .log("cannot set the new defaults in stored objects; retrying");
        Thread.sleep(RETRY_DELAY);
      }
    }
  }

  private void rewriteIfDue() throws SpiException, InterruptedException {
    ClusterVersion version = ClusterVersion.read(store);
    if (!version.awaitsDefaults()) {
      completedChange = version.changedAt();
      return;
    }
    if (!servers.areSettled()) {
      return;
    }
    long rewritten = 0;
    for (ServedResource resource : objects.resources()) {
      ResourceSnapshot snapshot = objects.latest(resource.definition());
      for (ObjectVersion object : snapshot.readableAfter(ObjectStore.ALL_NAMESPACES, "")) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (actionFor(resource, object) instanceof UpdateAction.Put) {
          if (ClusterVersion.lastChange(store) > version.changedAt()) {
            return;
          }
          rewrite(resource, object.key());
          rewritten++;
        }
      }
    }
    if (version.complete(store)) {
      LOG.atInfo()
          .addKeyValue("version", version.release())
          .addKeyValue("rewritten", rewritten)
          .log("the stored objects have the defaults of the new Kubernetes version");
    }
  }

  private void rewrite(ServedResource resource, ObjectKey key) {
    try {
      objects
          .store()
          .update(
              resource.definition(),
              key,
              current ->
                  current
                      .map(object -> actionFor(resource, object))
                      .orElseGet(UpdateAction.None::new),
              Deadline.usual());
    } catch (ApiException e) {
      if (e.status().code() != TOO_LARGE) {
        throw e;
      }
      LOG.atWarn()
          .addKeyValue("resource", resource.definition().address().qualifiedResource())
          .addKeyValue("object", key)
          .log(
              "skipping an object that is too large for the defaults of the new Kubernetes version; make it smaller before its next update");
    }
  }

  private static UpdateAction actionFor(ServedResource resource, ObjectVersion object) {
    return StoredObjects.process(
        object,
        () -> {
          ObjectValue stored = object.value();
          return resource.withDefaults(stored).equals(stored)
              ? new UpdateAction.None()
              : ServerUpdate.put(resource, object, stored, resource.completeStored(stored));
        });
  }
}
