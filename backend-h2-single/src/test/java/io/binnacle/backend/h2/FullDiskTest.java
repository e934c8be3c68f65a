package io.binnacle.backend.h2;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store on a disk of its own that runs full goes on when there is space again.
@Tag(Tier.FULL)
class FullDiskTest {
  private static final int VALUE_BYTES = 20 << 10;
  private static final int DISK_BYTES = 40 << 20;
  private static final int KEYS_BEFORE_BALLAST = 100;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path directory = Path.of("unset");
  private final Map<Integer, Long> acknowledged = new TreeMap<>();

  @BeforeEach
  void mount() throws Exception {
    Files.createDirectories(disk());
    assertThat(run("mount", "-t", "tmpfs", "-o", "size=" + DISK_BYTES, "tmpfs", disk().toString()))
        .as("mounting a small disk, which needs root")
        .isTrue();
  }

  @AfterEach
  void unmount() throws Exception {
    run("umount", "--lazy", disk().toString());
  }

  @Test
  void theTablesComeBackWithoutARestart() throws Exception {
    H2Backend store = open();
    int next = fill(store);
    eventually(PATIENCE, () -> !store.health().equals(StorageHealth.serving()));
    assertThat(store.health().message()).containsIgnoringCase("space");

    assertThat(run("mount", "-o", "remount,size=400m", disk().toString())).isTrue();
    eventually(
        PATIENCE, () -> tryPut(store, next) && store.health().equals(StorageHealth.serving()));
    store.maintenance().defragment();
    assertAllThere(store);
    store.close();

    assertThat(backend().maintenance().verification().orElseThrow().verify()).isEmpty();
    H2Backend again = open();
    assertAllThere(again);
    again.close();
  }

  private void assertAllThere(H2Backend store) throws StorageException {
    for (Map.Entry<Integer, Long> write : acknowledged.entrySet()) {
      assertThat(store.store().read(key(write.getKey()), ReadOptions.latest()).entry())
          .as("key %s", write.getKey())
          .hasValueSatisfying(entry -> assertThat(entry.modRevision()).isEqualTo(write.getValue()));
    }
  }

  /// Returns the number of the first key that was refused.
  private int fill(H2Backend store) throws IOException {
    int i = 0;
    while (i < KEYS_BEFORE_BALLAST) {
      assertThat(tryPut(store, i++)).isTrue();
    }
    // The journal's file has its space already, so the tables run out first. Otherwise they could
    // keep up until the journal has no room for another file, and never fail.
    try (OutputStream ballast = Files.newOutputStream(disk().resolve("ballast"))) {
      assertThatIOException().isThrownBy(() -> ballast.write(new byte[DISK_BYTES]));
    }
    while (tryPut(store, i)) {
      i++;
    }
    return i;
  }

  private boolean tryPut(H2Backend store, int i) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(i).nextBytes(value);
    Change put = new Change.Put(key(i), Bytes.wrap(value), 0);
    try {
      acknowledged.put(
          i,
          store.store().commit(new Commit(List.of(), List.of(put), Deadline.usual())).revision());
      return true;
    } catch (StorageException e) {
      assertThat(e.reason()).isEqualTo(StorageException.Code.NO_SPACE);
      return false;
    }
  }

  private static Bytes key(int i) {
    return Bytes.utf8("/key/" + i);
  }

  private Path disk() {
    return directory.resolve("disk");
  }

  private H2Backend open() throws SpiException {
    H2Backend store = backend();
    store.start();
    return store;
  }

  private H2Backend backend() {
    return new H2Backend(disk().resolve("store"), HistoryLimits.NONE, (reason, cause) -> {});
  }

  private static boolean run(String... command) throws IOException, InterruptedException {
    try {
      return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
