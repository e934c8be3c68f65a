package io.binnacle.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `doctor` on a data directory that has a store, no CA and, unless a test starts one, no server.
class DoctorCommandTest {
  @TempDir private Path folder;

  private Path data() {
    return folder.resolve("data");
  }

  private CommandRun doctor(String format) throws Exception {
    return CommandRun.of(folder, "doctor", "--data-dir=" + data(), "--output=" + format);
  }

  @BeforeEach
  void createStore() throws Exception {
    ExtensionChoice raft = ExtensionChoice.of(ExtensionPoint.STORAGE, "raft-mapdb", "--store");
    try (PluginRegistry plugins =
            PluginRegistry.load(
                DoctorCommandTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE);
        DataDirectory directory = DataDirectory.open(data(), false, "--data-dir");
        OfflineStore store = OfflineStore.of(data(), raft, plugins)) {
      directory.recordStore("raft-mapdb", "--store");
      store.loadStatus();
    }
  }

  @Test
  void lostKeysAreCriticalUntilTheAdministratorCreatesNewOnes() throws Exception {
    assertThat(doctor("text").out())
        .containsPattern("CRITICAL +keys: .*ca.key: is missing")
        .contains("binnacle certs create ca sa");
    assertThat(CommandRun.of(folder, "certs", "create", "ca", "sa", "--data-dir=" + data()).out())
        .contains("ca.crt is created", "sa.pub is created");
    assertThat(doctor("text").out()).doesNotContain("CRITICAL");
    assertThat(CommandRun.of(folder, "certs", "create", "ca", "--data-dir=" + data()).err())
        .contains("ca.key: exists");
  }

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.OPERATIONS)
  void theInsecureEtcdPortOfARunningServerIsAWarning() throws Exception {
    ServerHere.run("adopt", "--new-keys", "--data-dir=" + data());
    try (ServerHere _ =
        ServerHere.start(
            data(),
            "--controllers=-*",
            "--scheduler=false",
            "--nodes=0",
            "--etcd-port=0",
            "--etcd-insecure-port=0")) {
      assertThat(doctor("text").out())
          .containsPattern("WARNING +insecure-setting.*etcd API without a certificate");
    }
  }

  @Test
  void aStoppedServerIsAWarning() throws Exception {
    ServerHere.run("adopt", "--new-keys", "--data-dir=" + data());
    CommandRun run = doctor("text");
    assertThat(run.out()).contains("WARNING   server: the server is not running");
    assertThat(run.status()).isEqualTo(3);
  }

  @Test
  void aRejectedCopyIsCritical() throws Exception {
    ServerHere.run("adopt", "--new-keys", "--data-dir=" + data());
    Files.writeString(data().resolve("store/duplicate"), "a copy\n");
    CommandRun run = doctor("text");
    assertThat(run.out()).startsWith("CRITICAL  member: the cluster rejected this directory");
    assertThat(run.status()).isEqualTo(4);
  }

  @Test
  void theFilesOfAServerThatDoesNotRespondAreStillChecked() throws Exception {
    Files.writeString(Files.createDirectories(data().resolve("pki")).resolve("ca.crt"), "damaged");
    try (var _ = DataDirectory.open(data(), false, "--data-dir")) {
      CommandRun run = doctor("text");
      assertThat(run.out())
          .contains("server: a process uses the data directory", "ca.crt: contains no certificate");
      assertThat(run.status()).isEqualTo(4);
    }
  }
}
