package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A rolling upgrade of three members from the last release. [UpgradeIT] adds load, the earlier
/// releases and the way back.
@Tag(Tier.FULL)
class LastReleaseIT {
  private static final Duration WITHIN = Duration.ofMinutes(2);

  @Test
  void aRollingUpgradeKeepsObjectsAndPods(@TempDir Path folder) throws Exception {
    Path oldJar = EarlierRelease.last().jar();
    String oldVersion = EarlierRelease.last().reportedVersion();
    try (UpgradedServer a = UpgradedServer.member(folder, "a", UpgradedWorkloads.HOLLOW_NODES);
        UpgradedServer b = UpgradedServer.member(folder, "b", UpgradedWorkloads.HOLLOW_NODES);
        UpgradedServer c = UpgradedServer.member(folder, "c", UpgradedWorkloads.HOLLOW_NODES)) {
      a.addFlags("--init");
      a.start(oldJar);
      for (UpgradedServer server : List.of(b, c)) {
        server.joinBy(a);
        server.start(oldJar);
      }
      UpgradedWorkloads workloads = new UpgradedWorkloads(a);

      upgrade(b);
      assertThat(b.versions(3))
          .containsEntry("a", oldVersion)
          .containsEntry("c", oldVersion)
          .hasEntrySatisfying("b", version -> assertThat(version).isNotEqualTo(oldVersion));
      write(b, "through-new-follower");
      b.run(JarServer.jar(), "member", "move-leader", "b");
      write(a, "through-old-follower");
      workloads.assertNotRolled(c);

      upgrade(a);
      upgrade(c);
      assertThat(c.versions(3)).doesNotContainValue(oldVersion);
      workloads.assertNotRolled(c);
      assertThat(c.kubectlOutput("", "get", "configmaps", "-o", "name"))
          .contains("configmap/through-new-follower", "configmap/through-old-follower");
    }
  }

  private static void upgrade(UpgradedServer server) throws Exception {
    server.stop();
    server.start(JarServer.jar());
  }

  /// Retries, because a write can fail while the leader changes.
  private static void write(UpgradedServer server, String name) throws Exception {
    String json =
        """
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s"}}
        """
            .formatted(name);
    Polling.eventually(
        WITHIN, () -> server.kubectl(json, "apply", "--server-side", "-f", "-").status() == 0);
  }
}
