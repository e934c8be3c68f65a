package io.binnacle.kernel.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a client may conclude from a failed write: 503 means that nothing was applied, and 504
/// without `Retry-After` that nobody knows.
class StorageErrorsTest {
  private static final int NEVER = 0;

  record Row(StorageException failure, int status, int retryAfter) {}

  static List<Row> rows() {
    return List.of(
        new Row(new StorageException(Code.NO_LEADER, "an election"), 503, 1),
        new Row(new StorageException(Code.TIMEOUT, "busy"), 503, 1),
        new Row(StorageException.lasting(Code.NO_LEADER, "no quorum"), 503, NEVER),
        new Row(
            new StorageException(
                Code.NO_LEADER, "read for another", StorageException.lasting(Code.NO_LEADER, "")),
            503,
            NEVER),
        new Row(new StorageException(Code.INDETERMINATE, "the leader was lost"), 504, NEVER));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void aFailedWriteReportsWhetherToRetry(Row row) {
    Status status = StorageErrors.translateCommit(row.failure()).status();
    assertThat(status.code()).isEqualTo(row.status());
    assertThat(status.details().orElseThrow().retryAfterSeconds()).isEqualTo(row.retryAfter());
  }
}
