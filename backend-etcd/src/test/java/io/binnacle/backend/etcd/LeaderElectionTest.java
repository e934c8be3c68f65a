package io.binnacle.backend.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeaderElectionTest {
  private static String readAfter(int staleResponses) throws StorageException {
    AtomicInteger reads = new AtomicInteger();
    return LeaderElection.confirmingLoss(
        () -> {
          if (reads.incrementAndGet() <= staleResponses) {
            throw new StorageException(Code.CORRUPT, "etcd went back");
          }
          return "current";
        });
  }

  @Test
  void aStaleResponseIsNoLoss() throws Exception {
    assertThat(readAfter(1)).isEqualTo("current");
  }

  @Test
  void aLossThatEveryReadShowsIsReported() {
    assertThatThrownBy(() -> readAfter(Integer.MAX_VALUE)).hasMessage("etcd went back");
  }
}
