package io.binnacle.distribution.embedded;

import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.tck.storage.ForwardingBackend;

/// A store that reports its commits to a listener.
final class ObservedBackend extends ForwardingBackend {
  private final CommitListener listener;

  /// Receives each commit that has succeeded, on the thread that made it.
  @FunctionalInterface
  interface CommitListener {
    void committed(Commit commit, CommitResult.Committed result);
  }

  ObservedBackend(StorageBackend delegate, CommitListener listener) {
    super(delegate);
    this.listener = listener;
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    CommitResult result = super.commit(commit);
    if (result instanceof CommitResult.Committed done) {
      listener.committed(commit, done);
    }
    return result;
  }
}
