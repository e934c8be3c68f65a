package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedValuesTest {
  @Test
  void theLeaderKeepsTheWritersValueInsteadOfACopy(@TempDir Path directory) throws SpiException {
    try (RaftFixture fixture = new RaftFixture(directory)) {
      Store store = fixture.open().store();
      Bytes key = Bytes.utf8("/a");
      Bytes value = Bytes.utf8("1");

      store.commit(new Commit(List.of(), List.of(new Change.Put(key, value, 0)), Deadline.usual()));

      assertThat(store.read(key, ReadOptions.latest()).entry().orElseThrow().value())
          .isSameAs(value);
    }
  }

  @Test
  void anOperationNeverHasToLoadItsValueAgain() {
    Bytes key = Bytes.utf8("/a");
    Bytes value = Bytes.utf8("123");
    Change put = new Change.Put(key, Bytes.reloadable(value.unsafeArray(), value::toArray), 7);

    Operation.Write write =
        new Operation.Write(new OperationId(UUID.randomUUID(), 1), List.of(), List.of(put));

    assertThat(write.changes()).containsExactly(put);
    assertThat(((Change.Put) write.changes().getFirst()).value().lengthInMemory()).isEqualTo(3);
  }
}
