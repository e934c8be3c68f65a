package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedValuesTest {
  @Test
  void theLeaderKeepsTheWritersValueInsteadOfACopy(@TempDir Path directory) throws SpiException {
    try (RaftFixture fixture = new RaftFixture(directory)) {
      Store store = fixture.open().store();
      Bytes key = Bytes.utf8("/a");
      Bytes value = Bytes.utf8("1");

      var _ =
          store.commit(
              new Commit(List.of(), List.of(new Change.Put(key, value, 0)), Deadline.usual()));

      assertThat(store.read(key, ReadOptions.latest()).entry().orElseThrow().value())
          .isSameAs(value);
    }
  }
}
