package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Release 0.4.0 works with what the built jar stores, during an upgrade and after a rollback. It
/// serves the stored fields that later releases hide, and drops them with its next update.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class MixedReleasesIT {
  /// An object that the built jar stores with a hidden field.
  private record Sample(
      String apiVersion, String kind, String path, String hiddenField, String members) {
    String json(String name) {
      return """
          {"apiVersion": "%s", "kind": "%s",
           "metadata": {"name": "%s", "finalizers": ["example.com/keep"]}, %s}
          """
          .formatted(apiVersion, kind, name, members.replace('\'', '"'));
    }

    String labelOnly(String name) {
      return "---\n{apiVersion: %s, kind: %s, metadata: {name: %s, labels: {by: old}}}"
          .formatted(apiVersion, kind, name);
    }
  }

  private static final List<Sample> SAMPLES =
      List.of(
          new Sample(
              "apps/v1",
              "ControllerRevision",
              "/apis/apps/v1/namespaces/default/controllerrevisions",
              "rawJson",
              "'revision':1,'data':{'b':1,'a':2}"),
          new Sample(
              "resource.k8s.io/v1",
              "ResourceClaim",
              "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims",
              "rawJson",
              "'spec':{'devices':{'config':[{'opaque':{'driver':'a.io','parameters':{'b':1,'a':2}}}]}}"),
          new Sample(
              "v1",
              "Node",
              "/api/v1/nodes",
              "defaultedOnRead",
              "'status':{'capacity':{'cpu':'2'},'allocatable':{}}"),
          new Sample(
              "v1",
              "Service",
              "/api/v1/namespaces/default/services",
              "internalTrafficPolicy",
              "'spec':{'type':'ExternalName','externalName':'a.io','internalTrafficPolicy':'Local'}"));

  private final Path newJar = JarServer.jar();

  @TempDir Path folder;

  @Test
  void bothReleasesReadAndWriteObjectsWithHiddenFields() throws Exception {
    // A controller's update would remove a Node's mark.
    String noControllers = "--controllers=-*";
    try (UpgradedServer old = UpgradedServer.member(folder, "old", "--init", noControllers);
        UpgradedServer upgraded = UpgradedServer.member(folder, "upgraded", noControllers)) {
      old.start(EarlierRelease.V0_4_0.jar());
      upgraded.joinBy(old);
      upgraded.start(newJar);
      for (Sample sample : SAMPLES) {
        readAndWrite(sample, old, upgraded);
      }
    }
  }

  private static void readAndWrite(Sample sample, UpgradedServer old, UpgradedServer upgraded)
      throws Exception {
    String path = sample.path();
    String field = '"' + sample.hiddenField() + '"';
    List<String> names = List.of("updated", "patched", "applied", "deleted");
    for (String name : names) {
      upgraded.kubectlOutput(sample.json(name), "create", "--raw", path, "-f", "-");
      assertThat(get(old, path + "/" + name)).contains(field);
    }
    // For Nodes and Services, this reads protobuf.
    old.kubectlOutput("", "describe", sample.kind(), "updated");

    update(old, path + "/updated");
    old.kubectlOutput("", "label", sample.kind(), "patched", "by=old");
    old.kubectlOutput(sample.labelOnly("applied"), "apply", "--server-side", "-f", "-");
    assertThat(get(old, path + "?labelSelector=by"))
        .contains("patched", "applied")
        .doesNotContain(field);
    old.kubectlOutput("", "delete", "--raw", path + "/deleted");

    for (String name : names) {
      assertThat(get(upgraded, path + "/" + name)).doesNotContain(field);
      update(upgraded, path + "/" + name);
    }
    String noFinalizers = "--patch={\"metadata\":{\"finalizers\":null}}";
    upgraded.kubectlOutput("", "patch", sample.kind(), "deleted", "--type=merge", noFinalizers);
    assertThat(get(old, path)).doesNotContain("\"deleted\"");
  }

  private static String get(UpgradedServer server, String path) throws Exception {
    return server.kubectlOutput("", "get", "--raw", path);
  }

  private static void update(UpgradedServer server, String path) throws Exception {
    server.kubectlOutput(get(server, path), "replace", "--raw", path, "-f", "-");
  }

  @Test
  void newWorkloadsOutliveARollbackAndASecondUpgrade() throws Exception {
    try (UpgradedServer server =
        UpgradedServer.member(folder, "a", "--init", UpgradedWorkloads.HOLLOW_NODES)) {
      server.start(newJar);
      UpgradedWorkloads workloads = new UpgradedWorkloads(server);
      server.kubectlOutput("", "create", "job", "once", "--image=i", "--namespace=kube-public");
      server.stop();

      server.start(EarlierRelease.V0_4_0.jar());
      assertThat(server.kubectlOutput("", "get", "controllerrevisions,nodes,jobs", "-A", "-ojson"))
          .as("ordinary objects")
          .doesNotContain("rawJson", "defaultedOnRead");
      workloads.assertNotRolled(server);
      server.takeSnapshot();
      server.stop();

      server.start(newJar);
      workloads.assertNotRolled(server);
      // The rollback has left `metadata` and `last-index` outdated, which is no damage.
      server.run(newJar, "scrub");
      assertThat(server.data().resolve("store/damaged")).doesNotExist();
    }
  }
}
