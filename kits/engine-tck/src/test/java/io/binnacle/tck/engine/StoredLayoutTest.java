package io.binnacle.tck.engine;

import static io.binnacle.tck.engine.Stores.get;
import static io.binnacle.tck.engine.Stores.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.mvcc.engine.EngineBackend;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.TestResources;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Format 1 of the rows in an engine. The sample never changes; each line has a key and a value in
/// hexadecimal.
class StoredLayoutTest {
  private static final String LONG = "0123456789".repeat(30);

  @TempDir private Path directory = Path.of("unset");

  private void load(List<String> lines) throws IOException {
    for (String line : lines) {
      int space = line.indexOf(' ');
      Files.write(
          directory.resolve(line.substring(0, space)),
          HexFormat.of().parseHex(line.substring(space + 1)));
    }
  }

  private static List<String> sample() throws IOException {
    return Files.readAllLines(TestResources.path(StoredLayoutTest.class, "format-1.txt"));
  }

  @Test
  void theSampleOpensWithItsHistoryLeasesAndQuota() throws Exception {
    load(sample());

    try (EngineBackend store = Stores.start(directory)) {
      assertThat(store.store().list(KeyRange.all(), ListOptions.latest()).entries())
          .containsExactly(
              new Entry(Bytes.utf8("/leased"), Bytes.empty(), 4, 4, 1, 1),
              new Entry(Bytes.utf8("/long"), Bytes.utf8("new" + LONG), 2, 3, 2, 0));
      assertThat(get(store, "/short", ReadOptions.at(3)).value().utf8()).isEqualTo("1");
      assertThat(store.leases().timeToLive(1).ttl()).isEqualTo(Duration.ofHours(1));
      assertThat(store.leases().grant(Duration.ofHours(1)).id()).isEqualTo(2);
      StorageStatus status = store.maintenance().status();
      assertThat(List.of(status.revision(), status.compactedRevision(), status.quotaBytes()))
          .containsExactly(4L, 3L, 1_000_000L);
      assertThat(rows(directory, 'v')).as("the values without the orphan").hasSize(1);
    }
  }

  @Test
  void aNewerFormatIsRejected() throws Exception {
    ByteBuffer row = ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES).put((byte) 'f').putLong(2);
    CRC32C crc = new CRC32C();
    crc.update(row.array(), 0, row.position());
    load(
        List.of(
            "66 "
                + HexFormat.of()
                    .formatHex(row.putInt((int) crc.getValue()).array(), 1, row.limit())));

    assertThatThrownBy(() -> Stores.start(directory))
        .hasMessageContainingAll("has format 2", "use a newer release");
  }
}
