package io.binnacle.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cli.command.CommandRun;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
@Timeout(120)
class StoreVersionTest {
  @TempDir private Path scratch;

  private static String minorVersion(ServerHere server) throws Exception {
    return server.admin().get("/version").object().text("minor").orElseThrow();
  }

  @Test
  void aRestoredClusterHasTheVersionOfItsBackup() throws Exception {
    Path original = scratch.resolve("original");
    Path restored = scratch.resolve("restored");
    String backup = scratch.resolve("backup").toString();
    try (ServerHere server = ServerHere.start(original, "--kubernetes-version", "1.38")) {
      assertThat(minorVersion(server)).isEqualTo("38");
      assertThat(ServerHere.run("status", "--data-dir=" + original))
          .contains("serves:   Kubernetes 1.38\n");
      ServerHere.run("backup", backup, "--data-dir", original.toString(), "--include-keys=false");
    }
    ServerHere.run("restore", backup, "--data-dir", restored.toString());
    Files.move(original.resolve("pki"), restored.resolve("pki"));

    // Only 1.38 has this gate, and nothing in the directory shows the version yet.
    try (ServerHere server =
        ServerHere.start(
            restored, "--feature-gates", "PodLevelResourcesFixInitContainerLimits=false")) {
      assertThat(minorVersion(server)).isEqualTo("38");
      assertThat(ServerHere.run("status", "--data-dir=" + restored, "-o", "json"))
          .contains("\"PodLevelResourcesFixInitContainerLimits=false\"");
    }
    assertThat(restored.resolve("kubernetes-version")).hasContent("1.38\n");
  }

  @Test
  void neitherTheFlagNorAStaleHintChangesAnExistingCluster() throws Exception {
    Path hint = scratch.resolve("kubernetes-version");
    ServerHere.start(scratch, "--store", "h2", "--kubernetes-version", "1.36").close();
    Files.writeString(hint, "1.37\n");

    assertThatThrownBy(() -> ServerHere.start(scratch, "--kubernetes-version", "1.37").close())
        .hasMessageContaining("--kubernetes-version: is 1.37, but the cluster has Kubernetes 1.36");
    assertThat(hint).hasContent("1.36\n");
  }

  /// Earlier releases wrote neither a record nor a hint for their default.
  @Test
  void aClusterWithoutARecordDoesNotFollowTheDefault() throws Exception {
    ServerHere.start(scratch, "--store", "h2", "--kubernetes-version", "1.36").close();
    Files.delete(scratch.resolve("kubernetes-version"));

    try (ServerHere server = ServerHere.start(scratch)) {
      assertThat(minorVersion(server)).isEqualTo("36");
    }
  }

  @Test
  void theFlagMayNameAVersionFromBeforeAnUpgrade() throws Exception {
    for (String target : List.of("1.35", "1.36")) {
      try (ServerHere _ = ServerHere.start(scratch, "--store=h2", "--kubernetes-version=1.34")) {
        Polling.eventually(
            () ->
                CommandRun.of(
                            scratch,
                            "kubernetes",
                            "upgrade",
                            target,
                            "--yes",
                            "--data-dir=" + scratch)
                        .status()
                    == 0);
      }
    }

    try (ServerHere server = ServerHere.start(scratch, "--kubernetes-version=1.34")) {
      assertThat(minorVersion(server)).isEqualTo("36");
    }
    assertThatThrownBy(() -> ServerHere.start(scratch, "--kubernetes-version=1.37").close())
        .hasMessageContaining("but the cluster has Kubernetes 1.36");
  }

  @Test
  void theVersionOfTheStoreRulesOutRealNodes() throws Exception {
    ServerHere.start(scratch, "--store", "h2", "--kubernetes-version", "1.35", "--controllers=-*")
        .close();

    assertThatThrownBy(
            () ->
                ServerHere.start(
                        scratch,
                        "--real-nodes",
                        "--bind-address=127.0.0.1",
                        "--secure-port=" + ReservedPorts.next())
                    .close())
        .hasMessageContaining("--real-nodes: real nodes need Kubernetes 1.36 or later")
        .hasMessageContaining("the cluster's version is 1.35");
  }
}
