package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.keys.KeyFiles;
import io.binnacle.cluster.maintenance.BackupDirectory;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.files.DurableDirectory;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages each file of a data directory outside the store. The server must work as before, or name
/// the file, and must never create or change a shared key. The full tier runs a seeded sample.
@Tag(Tier.FULL)
@Tag(Suite.OPERATIONS)
class DataDirectoryFilesIT {
  private static final int SAMPLE_SIZE = 8;
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";

  @TempDir private Path folder;

  private enum Damage {
    MISSING,
    EMPTY,
    TRUNCATED,
    FOREIGN
  }

  private record Case(String file, Damage damage) {}

  private JarProcess start(Path data, int peerPort) throws Exception {
    JarProcess server =
        JarProcess.start(
            JarProcess.java(),
            folder,
            JarServer.WITHOUT_CONTROLLERS,
            "server",
            "--name=a",
            "--init",
            "--data-dir=" + data,
            "--secure-port=0",
            "--peer-port=" + peerPort,
            "--etcd-port=0",
            "--encrypt-secrets");
    Polling.eventually(
        Duration.ofMinutes(5), () -> !server.printed().isEmpty() || !server.process().isAlive());
    return server;
  }

  private Path create(String name, int peerPort) throws Exception {
    Path data = folder.resolve(name);
    try (JarProcess server = start(data, peerPort);
        AdminClient admin = server.admin()) {
      assertThat(admin.post(SECRETS, "{\"metadata\":{\"name\":\"kept\"}}").statusCode())
          .isEqualTo(201);
      Polling.eventually(
          Duration.ofMinutes(1),
          () -> BackupDirectory.newestIn(data.resolve("backups")).isPresent());
      assertThat(server.stop()).isZero();
    }
    return data;
  }

  /// The name of a backup has its time, so it differs between directories.
  private static Path counterpart(String file, Path data) throws IOException {
    return file.endsWith(".backup")
        ? BackupDirectory.newestIn(data.resolve("backups")).orElseThrow()
        : data.resolve(file);
  }

  private static List<String> filesIn(Path data) throws IOException {
    try (Stream<Path> all = Files.walk(data)) {
      return all.filter(Files::isRegularFile)
          .map(file -> data.relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void aServerWorksOrNamesTheFileAndKeepsTheSharedKeys() throws Exception {
    int peerPort = ReservedPorts.next();
    Path own = create("own", peerPort);
    Path foreign = create("foreign", peerPort);
    TestRun run = TestRun.current();
    List<Case> cases =
        filesIn(own).stream()
            .filter(file -> !file.startsWith("store/"))
            .flatMap(file -> Stream.of(Damage.values()).map(damage -> new Case(file, damage)))
            .filter(each -> run.includes(each.toString()))
            .toList();
    SoftAssertions results = new SoftAssertions();
    for (Case each :
        run.isLong() ? cases : run.sample(DataDirectoryFilesIT.class, cases, SAMPLE_SIZE)) {
      Path data = Files.createTempDirectory(folder, "case");
      for (String file : filesIn(own)) {
        Files.createDirectories(data.resolve(file).resolveSibling(""));
        Files.copy(own.resolve(file), data.resolve(file));
      }
      Path file = data.resolve(each.file());
      byte[] content = Files.readAllBytes(file);
      switch (each.damage()) {
        case MISSING -> Files.delete(file);
        case EMPTY -> Files.write(file, new byte[0]);
        case TRUNCATED -> Files.write(file, Arrays.copyOf(content, content.length / 2));
        case FOREIGN -> Files.write(file, Files.readAllBytes(counterpart(each.file(), foreign)));
      }
      KeyFiles before = KeyFiles.read(data.resolve("pki"));
      try (JarProcess server = start(data, peerPort)) {
        results.assertThat(KeyFiles.read(data.resolve("pki"))).as("%s", each).isEqualTo(before);
        if (server.printed().isEmpty()) {
          results.assertThat(server.complaints()).as("%s", each).contains(file.toString());
        } else {
          checkRunning(
              server,
              each,
              before.equals(
                  new KeyFiles(before.directory(), KeyFiles.read(own.resolve("pki")).contents())),
              results);
        }
      }
      DurableDirectory.deleteTree(data);
    }
    results.assertAll();
  }

  /// An administrator may replace some keys, so the server starts with foreign ones, and `doctor`
  /// must then name them.
  private static void checkRunning(
      JarProcess server, Case damage, boolean hasOwnKeys, SoftAssertions results) throws Exception {
    try (AdminClient admin = server.admin()) {
      String findings = admin.post("/binnacle/doctor", "{}").body();
      if (hasOwnKeys) {
        results
            .assertThat(admin.get(SECRETS + "/kept").statusCode())
            .as("%s", damage)
            .isEqualTo(200);
        results.assertThat(findings).as("%s", damage).doesNotContain("\"keys\"", "\"certificate\"");
      } else {
        results
            .assertThat(findings)
            .as("%s", damage)
            .contains(String.valueOf(Path.of(damage.file()).getFileName()));
      }
    }
  }
}
