package io.binnacle.server.runtime;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.spi.Meters;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilePollingTest {

  private final ControlledTime system = new ControlledTime(Duration.ZERO);
  private final ControlledTime time = new ControlledTime(Duration.ZERO, system);
  private final FileWatcher watcher = new FileWatcher(Meters.none());

  @TempDir private Path folder;

  @Test
  void aFileOnDiskIsReloadedDuringAStandby() throws Exception {
    Supplier<Boolean> isLoaded = watchAndCreate(folder.resolve("tls.crt"));

    try (BackgroundTasks _ = pollInStandby()) {
      eventually(isLoaded::get);
    }
  }

  @Test
  void aFileInAnotherFileSystemWaitsForTheEndOfTheStandby() throws Exception {
    try (FileSystem other =
        FileSystems.newFileSystem(folder.resolve("files.zip"), Map.of("create", true))) {
      Supplier<Boolean> isLoaded = watchAndCreate(other.getPath("tls.crt"));
      assertThat(watcher.hasFilesOnDisk()).isFalse();

      try (BackgroundTasks _ = pollInStandby()) {
        system.advance(Duration.ofMinutes(1));
        assertThat(isLoaded.get()).isFalse();

        eventually(() -> time.awaitQuiescence(Duration.ofMinutes(1)) && isLoaded.get());
      }
    }
  }

  private Supplier<Boolean> watchAndCreate(Path file) throws Exception {
    Supplier<Boolean> isLoaded = watcher.watch(List.of(file), () -> Files.exists(file));
    Files.writeString(file, "new");
    return isLoaded;
  }

  private BackgroundTasks pollInStandby() {
    time.allowStandby();
    system.advance(Duration.ofMinutes(1));
    BackgroundTasks tasks = new BackgroundTasks();
    tasks.start("file-watcher", new FilePolling(watcher, time));
    return tasks;
  }
}
