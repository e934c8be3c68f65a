package io.binnacle.cluster.join;

import io.binnacle.apis.bootstrap.ObjectReconciler;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the expired tokens of joining servers, as kube-controller-manager's token cleaner does
/// with all bootstrap tokens. Confined to the thread that runs it.
public final class JoinTokenCleaner {
  private static final Logger LOG = LoggerFactory.getLogger(JoinTokenCleaner.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final GroupVersionKind SECRET = new GroupVersionKind("", "v1", "Secret");

  private final JoinTokenSecrets secrets;
  private final ObjectReader objects;
  private final ObjectReconciler reconciler;
  private final BooleanSupplier isLeader;
  private final ServerTime time;

  /// @param isLeader whether this server is the leader: only the leader deletes tokens
  public JoinTokenCleaner(
      ObjectReconciler reconciler,
      ObjectReader objects,
      BooleanSupplier isLeader,
      Clock clock,
      ServerTime time) {
    this.secrets = new JoinTokenSecrets(clock);
    this.objects = objects;
    this.time = time;
    this.reconciler = reconciler;
    this.isLeader = isLeader;
  }

  /// Runs until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      deleteExpired();
      time.pause(INTERVAL);
    }
  }

  /// Deletes the tokens that have expired.
  void deleteExpired() {
    if (!isLeader.getAsBoolean()) {
      return;
    }
    try {
      for (ObjectValue secret : secrets.expiredSecrets(objects)) {
        reconciler.deleteIfUnchanged(SECRET, secret);
        LOG.atInfo()
            .addKeyValue("secret", secret.text("metadata", "name").orElse(""))
            .log("deleted an expired bootstrap token");
      }
    } catch (SpiException e) {
      LOG.atLevel(ShutdownLogging.failureLevel())
          .addKeyValue("cause", e.getMessage())
          .log("cannot delete expired bootstrap tokens");
    }
  }
}
