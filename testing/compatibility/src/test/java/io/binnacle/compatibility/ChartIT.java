package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Changes releases of Binnacle's chart in a host cluster of hollow nodes. [RealNodesChartIT] runs
/// the servers themselves.
@Tag(Tier.FULL)
@Tag(Suite.CLIENTS)
class ChartIT {
  private static final String CHART =
      Checkout.root().resolve("distribution/packaging/chart").toString();
  private static final String WAIT = "--timeout=3m";
  private static final String IMAGE = "--set=image.repository=example.com/binnacle";
  private static final String NEW_CONFIG = "--set=config.event-ttl=2h";

  @TempDir static Path folder;
  private static Served server;

  /// The controller of this version does not count unavailable Pods.
  @BeforeAll
  static void start() throws Exception {
    server =
        Arrangement.alone("memory")
            .start(
                folder,
                "--controllers=*",
                "--scheduler=true",
                "--nodes=3",
                "--kubernetes-version=1.36");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void aRolloutWaitsWhileAServerIsDown() throws Exception {
    Kubectl kubectl = install("down");
    String running = uid(kubectl, "b-2");
    breakPod(kubectl, "b-0");

    upgrade("down", NEW_CONFIG);
    Polling.eventually(
        Duration.ofMinutes(2),
        () -> kubectl.ok("get", "events").contains("the rollout waits until b-0 is ready"));
    assertThat(uid(kubectl, "b-2")).isEqualTo(running);

    kubectl.ok("delete", "pod", "b-0");
    kubectl.ok("rollout", "status", "statefulset/b", WAIT);
    assertThat(uid(kubectl, "b-2")).isNotEqualTo(running);
  }

  @Test
  void theUpgradeThatAddsTheGuardNeedsAllServers() throws Exception {
    Kubectl kubectl = install("unguarded", "--set=guardRollouts=false");
    breakPod(kubectl, "b-1");

    assertThat(helm("unguarded", "upgrade", "b", CHART, IMAGE).err())
        .contains("wait until all Pods are ready");
  }

  @Test
  void backupsMoveToASharedVolume() throws Exception {
    Kubectl kubectl = install("shared");
    upgrade("shared", "--set=backups.existingClaim=everything");

    String pod = "-o=jsonpath={.spec.template.spec";
    assertThat(
            kubectl.ok("get", "sts/b", pod + ".volumes[?(@.name=='shared-backups')]..claimName}"))
        .isEqualTo("everything");
    assertThat(kubectl.ok("get", "sts/b", pod + "..volumeMounts[*].name}").split(" ", -1))
        .contains("shared-backups")
        .doesNotContain("backups");
    upgrade("shared", "--set=backups.existingClaim=");
    upgrade("shared", "--set=backups.enabled=false");
  }

  @Test
  void aReleaseWithoutBackupVolumesNamesTheAlternative() throws Exception {
    install("none", "--set=backups.enabled=false");

    assertThat(helm("none", "upgrade", "b", CHART, IMAGE).err())
        .contains("set backups.existingClaim");
  }

  @Test
  void aVolumeGrowsWhileThePodsRun() throws Exception {
    Kubectl kubectl = install("grown");
    String running = uid(kubectl, "b-2");
    kubectl.ok("patch", "storageclass/standard", "--patch={\"allowVolumeExpansion\": true}");

    String size = "--patch={\"spec\": {\"resources\": {\"requests\": {\"storage\": \"20Gi\"}}}}";
    kubectl.ok("patch", "pvc", "data-b-0", "data-b-1", "data-b-2", size);
    kubectl.ok("delete", "statefulset", "b", "--cascade=orphan");
    upgrade("grown", "--set=persistence.size=20Gi");

    kubectl.ok("rollout", "status", "statefulset/b", WAIT);
    assertThat(uid(kubectl, "b-2")).isEqualTo(running);
  }

  private static Kubectl install(String namespace, String... values) throws Exception {
    List<String> arguments =
        new ArrayList<>(List.of("install", "b", CHART, "--create-namespace", IMAGE));
    arguments.addAll(List.of(values));
    assertSucceeds(helm(namespace, arguments.toArray(String[]::new)));
    Kubectl kubectl = new Kubectl(GoProgram.KUBECTL.path(), server, folder, namespace);
    kubectl.ok("wait", "statefulset/b", "--for=jsonpath={.status.readyReplicas}=3", WAIT);
    return kubectl;
  }

  private static void upgrade(String namespace, String value) throws Exception {
    assertSucceeds(helm(namespace, "upgrade", "b", CHART, "--reuse-values", value));
  }

  private static void breakPod(Kubectl kubectl, String name) throws Exception {
    kubectl.ok("annotate", "pod", name, "binnacle.io/ready-delay=never");
    kubectl.ok("wait", "statefulset/b", "--for=jsonpath={.status.readyReplicas}=2", WAIT);
  }

  private static String uid(Kubectl kubectl, String pod) throws Exception {
    return kubectl.ok("get", "pod", pod, "-o=jsonpath={.metadata.uid}");
  }

  private static void assertSucceeds(ProcessResult helm) {
    assertThat(helm.status()).as(helm.err()).isZero();
  }

  private static ProcessResult helm(String namespace, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(List.of(GoProgram.HELM.path().toString(), "--namespace=" + namespace));
    command.addAll(List.of(arguments));
    Map<String, String> environment =
        Map.of("KUBECONFIG", server.kubeconfig().toString(), "HOME", folder.toString());
    return ProcessResult.of(command, folder, environment, "", Duration.ofMinutes(3));
  }
}
