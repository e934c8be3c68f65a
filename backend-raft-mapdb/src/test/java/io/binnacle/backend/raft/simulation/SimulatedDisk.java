package io.binnacle.backend.raft.simulation;

import io.binnacle.files.DurableDirectory;
import io.binnacle.spi.Meters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;

/// The directory of one run of a member, on a disk that can stall and lose power. Thread-safe.
///
/// While the disk stalls, Ratis' log thread hangs in a sync, so later entries stay in memory. A
/// power failure loses those, and all changes to the names in the log's directory since it was
/// synced.
final class SimulatedDisk {
  private final Path directory;

  /// Has a hard link for each synced name.
  private final Path syncedNames;

  private Optional<Path> logDirectory = Optional.empty();
  private volatile CountDownLatch stall = new CountDownLatch(0);

  SimulatedDisk(Path directory) {
    this.directory = directory;
    this.syncedNames = directory.resolveSibling(directory.getFileName() + "-synced");
  }

  Path directory() {
    return directory;
  }

  void stall() {
    if (!isStalled()) {
      stall = new CountDownLatch(1);
    }
  }

  boolean isStalled() {
    return stall.getCount() > 0;
  }

  void resume() {
    stall.countDown();
  }

  /// Returns metrics whose timer for the log's syncs is where the disk stalls.
  Meters meters() {
    Meters none = Meters.none();
    return new Meters() {
      @Override
      public Counter counter(String name, String... tags) {
        return none.counter(name, tags);
      }

      @Override
      public Timer timer(String name, String... tags) {
        return name.equals("etcd_disk_wal_fsync_duration") ? _ -> awaitResume() : none.timer(name);
      }

      @Override
      public void gauge(String name, DoubleSupplier value, String... tags) {}

      @Override
      public void counter(String name, DoubleSupplier total, String... tags) {}

      @Override
      public Timer timer(String name, List<Duration> buckets, String... tags) {
        return timer(name, tags);
      }

      @Override
      public InfoMetric info(String name, String label, String... tags) {
        return _ -> {};
      }
    };
  }

  private void awaitResume() {
    try {
      stall.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  synchronized void force(Path forced) throws IOException {
    if (forced.endsWith(RaftStorageDirectory.CURRENT_DIR_NAME)) {
      logDirectory = Optional.of(forced);
      replicate(forced, syncedNames, (from, to) -> Files.createLink(to, from));
    }
  }

  /// Copies what a crash at this moment would leave.
  synchronized void copyTo(Path target, boolean losesPower) throws IOException {
    Set<FileState> before;
    do {
      before = list(directory);
      replicate(directory, target, Files::copy);
      if (losesPower && logDirectory.isPresent()) {
        replicate(
            syncedNames, target.resolve(directory.relativize(logDirectory.get())), Files::copy);
      }
    } while (!before.equals(list(directory)));
  }

  private interface Replication {
    void replicate(Path from, Path to) throws IOException;
  }

  /// The member's threads keep running, so this repeats until no file has changed meanwhile.
  private static void replicate(Path from, Path to, Replication replication) throws IOException {
    while (true) {
      Set<FileState> before = list(from);
      DurableDirectory.deleteTree(to);
      Files.createDirectories(to);
      try {
        for (FileState file : before) {
          Path target = to.resolve(from.relativize(file.path()));
          if (file.isDirectory()) {
            Files.createDirectories(target);
          } else {
            replication.replicate(file.path(), target);
          }
        }
        if (before.equals(list(from))) {
          return;
        }
      } catch (NoSuchFileException renamed) {
        // Tried again.
      }
    }
  }

  private record FileState(
      Path path, boolean isDirectory, Object inode, long size, FileTime modified) {}

  /// Lists each directory before its contents.
  private static Set<FileState> list(Path root) throws IOException {
    while (Files.exists(root)) {
      try (Stream<Path> paths = Files.walk(root)) {
        Set<FileState> files = new LinkedHashSet<>();
        for (Path path : paths.toList()) {
          BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
          files.add(
              new FileState(
                  path,
                  file.isDirectory(),
                  Objects.requireNonNullElse(file.fileKey(), path),
                  file.size(),
                  file.lastModifiedTime()));
        }
        return files;
      } catch (NoSuchFileException | UncheckedIOException renamed) {
        // Tried again.
      }
    }
    return Set.of();
  }
}
