package io.binnacle.backend.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ForcedFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreDirectoryTest {
  @Test
  void theNameOfEachMarkIsForcedToTheDisk(@TempDir Path data) throws Exception {
    StoreDirectory store = new StoreDirectory(data.resolve("store"));
    try (ForcedFiles forced = new ForcedFiles()) {
      store.recordMark(new RollbackDetector.Mark("id", 1, /* isLost= */ false));
      store.recordMark(new RollbackDetector.Mark("id", 2, /* isLost= */ false));
      assertThat(forced.in(data)).containsExactly(data, store.path(), store.path());
    }
  }
}
