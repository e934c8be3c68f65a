package io.binnacle.backend.raft;

import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ForwardingBackend;

/// Repeats a call that fails with `NO_LEADER` until the call's deadline. A member reports that
/// after three seconds without an answer from the others, which a starved test machine can cause at
/// any time. Nothing was applied then, so the repetition hides no wrong result.
final class LeaderAwaitingBackend extends ForwardingBackend {
  private interface Call<T> {
    T run() throws StorageException;
  }

  LeaderAwaitingBackend(StorageBackend member) {
    super(member);
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    return until(options.deadline(), () -> super.read(key, options));
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    return until(options.read().deadline(), () -> super.list(range, options));
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return until(options.deadline(), () -> super.count(range, options));
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    return until(commit.deadline(), () -> super.commit(commit));
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    return until(Deadline.usual(), () -> super.revision(consistency));
  }

  private static <T> T until(Deadline deadline, Call<T> call) throws StorageException {
    while (true) {
      try {
        return call.run();
      } catch (StorageException e) {
        if (e.reason() != StorageException.Code.NO_LEADER || deadline.passed()) {
          throw e;
        }
      }
    }
  }
}
