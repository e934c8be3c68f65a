package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.jar.ListedCluster.Server;
import io.binnacle.files.DurableFile;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An operator's mistakes with real servers. `OperatorMistakesTest` searches for more, without
/// them.
@Tag(Tier.FULL)
@Tag(Suite.OPERATIONS)
class OneClusterIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final ObjectValue PRECIOUS =
      ObjectValue.of("metadata", ObjectValue.of("name", Value.of("precious")));

  @TempDir private Path folder;

  private static void awaitDoctor(Server server, String... texts) throws Exception {
    AtomicReference<String> printed = new AtomicReference<>("");
    try {
      Polling.eventually(
          Duration.ofMinutes(2),
          () -> {
            printed.set(server.run("doctor"));
            return Stream.of(texts).allMatch(printed.get()::contains);
          });
    } catch (AssertionError timedOut) {
      throw new AssertionError(printed.get() + server.log(), timedOut);
    }
  }

  @Test
  void aServerWithTheListOfOneRejoinsAndARestoredOneWaitsForItsOldCluster() throws Exception {
    try (ListedCluster cluster = new ListedCluster(folder)) {
      Server a = cluster.servers().get(0);
      Server b = cluster.servers().get(1);
      Server c = cluster.servers().get(2);
      a.listed = Optional.of(List.of(a));
      cluster.awaitReady();
      awaitDoctor(a, "--servers lacks the voters b");
      Path backup = folder.resolve("backup");
      a.run("backup", backup.toString(), "--key-file=" + cluster.secretFile());
      assertThat(b.post(CONFIG_MAPS, PRECIOUS).status()).isEqualTo(201);

      a.wipe();
      assertThat(
              JarProcess.run(
                      folder,
                      "init",
                      "--name=a",
                      "--data-dir=" + a.data,
                      "--secure-port=0",
                      "--peer-port=" + a.peerPort)
                  .err())
          .contains("calls this one as a member of its cluster");
      cluster.awaitReady();
      assertThat(a.get(CONFIG_MAPS + "/precious").status()).isEqualTo(200);
      awaitDoctor(b, "server a started without data");

      a.wipe();
      a.run("restore", backup.toString(), "--key-file=" + cluster.secretFile());
      try (JarProcess withoutList =
          JarProcess.start(
              JarProcess.java(),
              folder,
              Map.of(),
              "server",
              "--name=a",
              "--data-dir=" + a.data,
              "--secure-port=" + a.url.getPort(),
              "--peer-port=" + a.peerPort)) {
        Polling.eventually(() -> withoutList.complaints().contains("its old cluster to stop"));
        awaitDoctor(b, "may have been restored from a backup");
        assertThat(withoutList.stop()).isZero();
      }
      a.listed = Optional.empty();
      a.start();
      a.awaitLogged("rejecting requests");
      for (Server side : List.of(a, b)) {
        awaitDoctor(side, "CRITICAL  split-brain", "keep the cluster on b=");
      }
      assertThat(b.run("doctor")).doesNotContain("member remove");
      assertThat(a.isReady()).isFalse();
      assertThat(a.post(CONFIG_MAPS, PRECIOUS).status()).isEqualTo(503);

      b.kill();
      c.kill();
      Polling.eventually(Duration.ofMinutes(3), a::isReady);
      b.start();
      c.start();
      Polling.eventually(Duration.ofMinutes(3), () -> b.isReady() && !a.isReady());
      assertThat(a.post(CONFIG_MAPS, PRECIOUS).succeeded()).isFalse();

      a.wipe();
      cluster.awaitReady();
      assertThat(a.get(CONFIG_MAPS + "/precious").status()).isEqualTo(200);
    }
  }

  @Test
  void aMissingVolumeOrSecretIsWaitedForAndAnOutdatedVolumeIsExplained() throws Exception {
    Path volume = Files.createDirectory(folder.resolve("volume"));
    Path mountPoint = Files.createDirectory(folder.resolve("b"));
    run("mount", "--bind", volume.toString(), mountPoint.toString());
    try (ListedCluster cluster = new ListedCluster(folder)) {
      Server a = cluster.servers().get(0);
      Server b = cluster.servers().get(1);
      cluster.awaitReady();
      awaitDoctor(a, "checked a, b, c");

      b.kill();
      run("umount", mountPoint.toString());
      b.start();
      awaitDoctor(b, "had its data on a volume that is not mounted now, at " + mountPoint);
      awaitDoctor(a, "runs without data", "not mounted");

      // The operator takes the disk for lost.
      a.run("member", "remove", "b");
      cluster.awaitReady();
      b.kill();
      run("mount", "--bind", volume.toString(), mountPoint.toString());
      b.start();
      b.awaitLogged("unmount the volume and start the server again");

      b.kill();
      run("umount", mountPoint.toString());
      b.start("--cluster-secret-file=" + folder.resolve("late-secret"));
      Polling.eventually(Duration.ofMinutes(3), b::isReady);
      awaitDoctor(a, "late-secret: cannot be read", "server b shares no cluster secret");
      Files.copy(cluster.secretFile(), folder.resolve("late-secret"));
      Polling.eventually(() -> !a.run("doctor").contains("cluster-secret"));
    } finally {
      new ProcessBuilder("umount", mountPoint.toString()).start().waitFor();
    }
  }

  private static void run(String... command) throws Exception {
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp_1", "a.example.test."})
  void aServerWaitsForItsNameAndItsSecret(String host) throws Exception {
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
    String data = "--data-dir=" + folder.resolve("data");
    Map<String, String> dns =
        Map.of(
            "JAVA_TOOL_OPTIONS",
            "-Djdk.net.hosts.file=" + hosts + " -Dsun.net.inetaddr.negative.ttl=0");
    try (JarProcess server =
        JarProcess.start(
            JarProcess.java(),
            folder,
            dns,
            "server",
            data,
            "--name=a",
            "--bind-address=127.0.0.1",
            "--peer-port=" + ReservedPorts.next(),
            "--servers=a=" + host + ":" + ReservedPorts.next(),
            "--cluster-secret-file=" + folder.resolve("secret"))) {
      Polling.eventually(
          () -> JarProcess.run(folder, "status", data).err().contains("waits for DNS"));
      Files.writeString(hosts, "127.0.0.1 localhost " + host + "\n");
      Polling.eventually(
          () -> JarProcess.run(folder, "doctor", data).out().contains("secret: cannot be read"));
      DurableFile.writePrivate(folder.resolve("secret"), ListedCluster.newSecret());
      Polling.eventually(
          Duration.ofMinutes(3), () -> server.printed().contains("binnacle is ready"));
      ProcessResult status = JarProcess.run(folder, dns, "status", data);
      assertThat(status.status()).as(status.err()).isZero();
      assertThat(status.out()).contains("leader");
      // 3 is for warnings, such as one about the free space of this machine.
      ProcessResult doctor = JarProcess.run(folder, dns, "doctor", data);
      assertThat(doctor.status()).as(doctor.out() + doctor.err()).isIn(0, 3);
      assertThat(doctor.out()).contains("checked a:");
    }
  }
}
