package io.binnacle.controllers.volumeattachment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.core.v1.Node;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DetachPolicyTest {
  private static final Attachment VOLUME = new Attachment("csi.example.com", "disk", "one");
  private static final List<String> SURPLUS = List.of(VOLUME.name());

  private final AdjustableClock clock = new AdjustableClock();
  private final DetachPolicy policy = new DetachPolicy(clock, true);

  private static final class AdjustableClock extends Clock {
    private Instant now = Instant.EPOCH;

    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }

  private static NodeAttachedVolumes node(String ready, String volumesInUse, String taints) {
    return new NodeAttachedVolumes(
        "one",
        Optional.of(
                TestCluster.parse(
                    """
                spec: {taints: [%s]}
                status:
                  volumesInUse: [%s]
                  conditions: [{type: Ready, status: "%s"}]
                """
                        .formatted(taints, volumesInUse, ready)))
            .map(Node::of));
  }

  @Test
  void waitsUntilTheKubeletHasUnmountedAVolume() {
    String mounted = "kubernetes.io/csi/csi.example.com^disk";
    NodeAttachedVolumes healthy = node("True", mounted, "");
    assertThat(policy.detachable(healthy, SURPLUS)).isEmpty();
    assertThat(policy.nextTimeout(healthy)).isEmpty();
    clock.now = clock.now.plus(Duration.ofHours(1));
    assertThat(policy.detachable(healthy, SURPLUS)).as("the node is healthy").isEmpty();
    assertThat(policy.detachable(node("True", "", ""), SURPLUS)).isEqualTo(SURPLUS);
  }

  @Test
  void detachesVolumesFromFailedNodesAfterSixMinutes() {
    NodeAttachedVolumes failed = node("Unknown", "kubernetes.io/csi/csi.example.com^disk", "");
    for (NodeAttachedVolumes node :
        List.of(failed, new NodeAttachedVolumes("one", Optional.empty()))) {
      clock.now = Instant.EPOCH;
      assertThat(policy.detachable(node, List.of())).isEmpty();
      assertThat(policy.detachable(node, SURPLUS)).isEmpty();
      clock.now = clock.now.plus(Duration.ofMinutes(4));
      assertThat(policy.detachable(node, SURPLUS)).isEmpty();
      assertThat(policy.nextTimeout(node)).contains(Duration.ofMinutes(2));
      clock.now = clock.now.plus(Duration.ofMinutes(2));
      assertThat(policy.detachable(node, SURPLUS)).isEqualTo(SURPLUS);
      assertThat(policy.nextTimeout(node)).isEmpty();
    }
  }

  @Test
  void detachesVolumesFromOutOfServiceNodesImmediately() {
    NodeAttachedVolumes off =
        node(
            "Unknown",
            "kubernetes.io/csi/csi.example.com^disk",
            "{key: node.kubernetes.io/out-of-service, effect: NoExecute}");
    assertThat(policy.detachable(off, SURPLUS)).isEqualTo(SURPLUS);
  }
}
