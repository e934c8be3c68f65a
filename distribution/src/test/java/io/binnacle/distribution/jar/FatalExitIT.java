package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.files.DurableDirectory;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A server that a failure stops ends with a line that gives the cause.
@Tag(Tier.FULL)
class FatalExitIT {
  private static final int DISK_MEGABYTES = 48;
  private static final String LARGE_CONFIG_MAP =
      "{\"metadata\":{\"generateName\":\"c\"},\"data\":{\"k\":\"%s\"}}"
          .formatted("x".repeat(1_000_000));

  @TempDir Path folder;

  @Test
  void aFullDiskIsNotFatalButADeletedLogIs() throws Exception {
    String disk = Files.createDirectory(folder.resolve("data")).toString();
    run("mount", "-t", "tmpfs", "-o", "size=" + DISK_MEGABYTES + "m,mode=700", "tmpfs", disk);
    try (JarProcess server = JarProcess.ready(folder, "--storage-quota=0")) {
      assertThat(fillDisk(server)).isEqualTo(507);
      assertThat(server.process().isAlive()).isTrue();

      Path logs =
          DurableDirectory.list(Path.of(disk, "store", "log")).getFirst().resolve("current");
      Path open =
          DurableDirectory.list(logs).stream()
              .filter(file -> file.toString().contains("log_inprogress_"))
              .findAny()
              .orElseThrow();
      Files.delete(open);

      assertThat(server.awaitExit(Duration.ofMinutes(1))).isEqualTo(1);
      assertThat(server.complaints().lines().toList().getLast())
          .startsWith("binnacle: the server stopped: ")
          .contains(open.getFileName() + " was deleted");
    } finally {
      run("umount", "--lazy", disk);
    }
  }

  @Test
  void nothingIsLoggedAfterTheCause() throws Exception {
    List<String> command = JarServer.command(LateLogger.class, "no-such-command");

    ProcessResult result = ProcessResult.of(command, folder, Map.of(), "", Duration.ofMinutes(1));

    assertThat(result.err()).containsOnlyOnce(LateLogger.MESSAGE);
    assertThat(result.err().lines().toList().getLast())
        .startsWith("binnacle: ")
        .contains("no-such-command");
  }

  /// Returns the status of the first write that fails.
  private static int fillDisk(JarProcess server) throws Exception {
    try (AdminClient admin = server.admin()) {
      int status = 201;
      for (int i = 0; i < 2 * DISK_MEGABYTES && status == 201; i++) {
        status = admin.post("/api/v1/namespaces/default/configmaps", LARGE_CONFIG_MAP).statusCode();
      }
      return status;
    }
  }

  private static void run(String... command) throws Exception {
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor())
        .as("%s, which needs root", command[0])
        .isZero();
  }
}
