package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class PurgedHistoryTest {
  private static final Bytes KEY = Bytes.utf8("/a");

  @TempDir private Path directory = Path.of("unset");

  @Test
  void noFileHasAReplacedValue() throws Exception {
    RaftBackend store =
        TestMembers.backend(
            directory,
            HistoryLimits.NONE,
            new LogLimits(100, 64 << 10),
            Optional.empty(),
            (reason, cause) -> {});
    store.start();
    try {
      CommitResult first = store.store().commit(Commit.create(KEY, Bytes.utf8("replaced value")));
      CommitResult second =
          store.store().commit(Commit.replace(KEY, first.revision(), Bytes.utf8("newest value")));
      assertThat(filesWith("replaced value")).isNotEmpty();

      store.maintenance().compact(second.revision());
      store.maintenance().purging().orElseThrow().purgeHistory();

      assertThat(filesWith("replaced value")).isEmpty();
      assertThat(store.store().read(KEY, ReadOptions.latest()).entry().orElseThrow().value())
          .isEqualTo(Bytes.utf8("newest value"));
      assertThat(store.store().revision(Consistency.LOCAL)).isEqualTo(second.revision());
    } finally {
      store.close();
    }
  }

  private List<Path> filesWith(String text) {
    return LiveFiles.find(directory, file -> Files.isRegularFile(file) && has(file, text));
  }

  private static boolean has(Path file, String text) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
