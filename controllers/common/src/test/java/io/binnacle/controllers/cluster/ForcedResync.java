package io.binnacle.controllers.cluster;

import static io.binnacle.controllers.cluster.TestCluster.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.coordination.v1.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Finds missed triggers: restarts idle controllers, as a failover does, and expects no write. The
/// new instances reconcile every object, and the new scheduler tries every pending pod.
///
/// @param client waits until the controllers are idle before each request
record ForcedResync(ControllerClient client, ControlledTime time, WriteRecorder recorder) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final GroupVersionResource LEASES = Lease.TYPE.resource();

  /// A test can end while the scheduler's first backoff of one second is running. A restart would
  /// skip it, and the write of that retry would look like a missed trigger.
  private static final Duration FIRST_RETRIES = Duration.ofSeconds(2);

  /// Hollow nodes keep running: like kubelets, they report their status when they start.
  private static final String HOLLOW_NODES = "binnacle-hollow-nodes";

  void assertWritesNothing() {
    List<ObjectKey> leases = heldLeases();
    if (leases.isEmpty()) {
      return;
    }
    time.advance(FIRST_RETRIES);
    assertThat(call(() -> time.awaitQuiescence(TIMEOUT))).as("the controllers are idle").isTrue();
    Optional<Long> nextTimer = time.nextDue();
    List<String> writes = recorder.during(() -> restart(leases));
    // The clock keeps running, and a timer that has expired meanwhile explains any write.
    boolean hasTimerExpired = nextTimer.filter(due -> time.nanoTime() - due >= 0).isPresent();
    if (!writes.isEmpty() && !hasTimerExpired) {
      throw new AssertionError(
          "a forced resync of idle controllers changed objects; is a trigger missing?\n"
              + String.join("\n", writes));
    }
  }

  private List<ObjectKey> heldLeases() {
    return call(() -> client.fetchAll(LEASES, "kube-system", "")).stream()
        .map(Lease::of)
        .filter(lease -> lease.spec().holderIdentity().orElse("").startsWith("binnacle_"))
        .map(Lease::key)
        .filter(key -> !key.name().equals(HOLLOW_NODES))
        .toList();
  }

  /// Requests the Leases as kube-controller-manager does, and then withdraws the request.
  private void restart(List<ObjectKey> leases) {
    setRequestedAt(leases, "'" + time.clock().instant() + "'");
    awaitHeld(List.of());
    setRequestedAt(leases, "null");
    awaitHeld(leases);
  }

  private void awaitHeld(List<ObjectKey> leases) {
    TestCluster.eventually(
        "the server holds exactly the Leases " + leases,
        () -> {
          // Wakes the leader elections, which poll.
          time.advance(Duration.ZERO);
          return heldLeases().equals(leases);
        });
  }

  private void setRequestedAt(List<ObjectKey> leases, String yaml) {
    ObjectValue patch =
        TestCluster.parse("metadata: {annotations: {binnacle.io/requested-at: " + yaml + "}}");
    for (ObjectKey lease : leases) {
      call(() -> client.patch(LEASES, lease, "", Patch.merge(patch)));
    }
  }
}
