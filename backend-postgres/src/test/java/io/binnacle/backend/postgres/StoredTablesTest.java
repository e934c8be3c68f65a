package io.binnacle.backend.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens samples of the tables and files of earlier releases. The samples never change.
@Tag(Tier.FULL)
class StoredTablesTest {

  private final PostgresPlugin.Config config = TestDatabase.newSchema();

  private void loadFormat1() throws IOException {
    try (InputStream sample = StoredTablesTest.class.getResourceAsStream("format-1.sql")) {
      byte[] sql = Objects.requireNonNull(sample).readAllBytes();
      TestDatabase.execute(config, new String(sql, StandardCharsets.UTF_8));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void publishedTablesCanBeWritten(boolean areOld, @TempDir Path folder) throws Exception {
    try (Servers servers = new Servers(folder)) {
      if (areOld) {
        loadFormat1();
      } else {
        servers.start(config, "b").close();
      }
      TestDatabase.execute(
          config,
          "CREATE PUBLICATION published_%s FOR TABLE binnacle_state, binnacle_entries, binnacle_leases, binnacle_servers"
              .formatted(areOld));
      PostgresBackend backend = servers.start(config, "b");

      Servers.put(backend, "/published", "1");
      assertThat(Servers.get(backend, "/published")).contains("1");
      assertThat(backend.problems()).isEmpty();
    }
  }

  @Test
  void theHighestRevisionOfAnEarlierRunIsRead(@TempDir Path folder) throws Exception {
    loadFormat1();
    Path directory = Files.createDirectory(folder.resolve("b"));
    try (Servers servers = new Servers(folder)) {
      for (String sample : List.of("sample-store 6\n", "sample-store 4 lost\n")) {
        Files.writeString(directory.resolve("highest-revision"), sample);
        assertThatThrownBy(() -> servers.start(config, "b")).hasMessageContaining("lost commits");
      }
    }
  }

  @Test
  void format1Opens(@TempDir Path folder) throws Exception {
    loadFormat1();
    Path directory = Files.createDirectory(folder.resolve("a"));
    Files.writeString(directory.resolve("server-id"), "sample-server\n");

    try (Servers servers = new Servers(folder)) {
      PostgresBackend backend = servers.start(config, "a");

      assertThat(backend.store().list(KeyRange.all(), ListOptions.latest()).entries())
          .containsExactly(new Entry(Bytes.utf8("/a"), Bytes.utf8("new"), 2, 3, 2, 7));
      assertThat(backend.leases().timeToLive(7).ttl()).isEqualTo(Duration.ofHours(1));
      Revisions.watch(backend).awaitAllThrough(Servers.put(backend, "/c", "1"));
      assertThat(directory.resolve("store-id")).content().isEqualTo("sample-store\n");
    }
  }
}
