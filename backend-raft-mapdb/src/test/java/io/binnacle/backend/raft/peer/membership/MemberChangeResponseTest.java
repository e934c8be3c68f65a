package io.binnacle.backend.raft.peer.membership;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MemberChangeResponseTest {
  @Test
  void aStoppingLeaderCountsAsALostConnection() {
    byte[] answer =
        MemberChangeResponse.encode(
            new StorageException(StorageException.Code.CLOSED, "the store is closed"));

    assertThatThrownBy(() -> MemberChangeResponse.checkDone(answer))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("is stopping");
  }
}
