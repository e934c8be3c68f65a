package io.binnacle.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.audit.AuditOptions.Rotation;
import io.binnacle.testing.ForcedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotatingFileTest {
  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-03-04T05:06:07.008Z"), ZoneOffset.UTC);
  private static final byte[] HALF_A_MEGABYTE = new byte[600 << 10];

  @TempDir private Path folder;

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("logs"))) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }

  private void awaitNames(String... expected) throws Exception {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!names().equals(List.of(expected)) && System.nanoTime() < deadline) {
      Thread.sleep(5);
    }
    assertThat(names()).containsExactly(expected);
  }

  private RotatingFile open(Rotation rotation) throws IOException {
    return new RotatingFile(folder.resolve("logs").resolve("audit.log"), rotation, CLOCK);
  }

  @Test
  void aFullFileIsRenamedAndTheOldestAreRemoved() throws Exception {
    Path logs = Files.createDirectory(folder.resolve("logs"));
    Files.createFile(logs.resolve("audit-2020-01-01T00-00-00.000.log"));
    Files.createFile(logs.resolve("audit-notes.log"));
    try (RotatingFile file = open(new Rotation(1, 2, 0, false))) {
      for (int i = 0; i < 4; i++) {
        file.write(HALF_A_MEGABYTE);
      }
      awaitNames(
          "audit-2026-03-04T05-06-07.009.log",
          "audit-2026-03-04T05-06-07.010.log",
          "audit-notes.log",
          "audit.log");
    }
  }

  @Test
  void rotatesTargetOfSymlink() throws Exception {
    Files.createDirectory(folder.resolve("logs"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("logs", "audit.log"));
    try (RotatingFile file = new RotatingFile(link, new Rotation(1, 2, 0, false), CLOCK)) {
      file.write(HALF_A_MEGABYTE);
      file.write(HALF_A_MEGABYTE);
    }
    assertThat(link).isSymbolicLink();
    assertThat(names()).containsExactly("audit-2026-03-04T05-06-07.008.log", "audit.log");
  }

  @Test
  void oldFilesAreCompressedAndOutdatedOnesRemoved() throws Exception {
    Path logs = Files.createDirectory(folder.resolve("logs"));
    Files.createFile(logs.resolve("audit-2026-03-02T00-00-00.000.log.gz"));
    Files.createFile(logs.resolve("audit-2026-03-04T00-00-00.000.log.gz"));
    try (RotatingFile file = open(new Rotation(1, 0, 1, true))) {
      file.write(HALF_A_MEGABYTE);
      file.write(HALF_A_MEGABYTE);
      awaitNames(
          "audit-2026-03-04T00-00-00.000.log.gz",
          "audit-2026-03-04T05-06-07.008.log.gz",
          "audit.log");
    }
  }

  @Test
  void onlyTheOwnerCanReadAndARestartAppends() throws Exception {
    for (String line : List.of("a\n", "b\n")) {
      try (RotatingFile file = open(new Rotation(0, 0, 0, false))) {
        file.write(line.getBytes(StandardCharsets.US_ASCII));
      }
    }
    Path log = folder.resolve("logs").resolve("audit.log");
    assertThat(log).hasContent("a\nb\n");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log)))
        .isEqualTo("rw-------");
  }

  @Test
  void neitherInterruptNorCloseRotatesFile() throws Exception {
    RotatingFile file = open(new Rotation(1, 0, 0, false));
    try (file) {
      Thread.currentThread().interrupt();
      file.write(new byte[] {'a'});
      assertThat(Thread.interrupted()).isTrue();
      file.write(new byte[] {'b'});
    }
    assertThatThrownBy(() -> file.write(new byte[] {'c'})).hasMessage("the server is stopping");
    assertThat(names()).containsExactly("audit.log");
    assertThat(folder.resolve("logs").resolve("audit.log")).hasContent("ab");
  }

  @Test
  void aCompressedFileIsForcedToTheDisk() throws Exception {
    Path logs = folder.resolve("logs");
    String name = "audit-2026-03-04T05-06-07.008.log.gz";
    try (ForcedFiles forced = new ForcedFiles();
        RotatingFile file = open(new Rotation(1, 0, 1, true))) {
      file.write(HALF_A_MEGABYTE);
      file.write(HALF_A_MEGABYTE);
      awaitNames(name, "audit.log");
      assertThat(forced.in(logs)).containsSubsequence(logs.resolve(name + ".tmp"), logs);
    }
  }
}
