package io.binnacle.controllermanager.fence;

import io.binnacle.apimachinery.storage.DelegatingStore;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;

/// A store that passes each commit through the [WriteFence] of the calling thread, if the thread
/// has one. Thread-safe.
public record FencedStore(Store delegate) implements DelegatingStore {
  private static final ScopedValue<WriteFence> FENCE = ScopedValue.newInstance();

  static ScopedValue.Carrier bind(WriteFence fence) {
    return ScopedValue.where(FENCE, fence);
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    return FENCE.isBound() ? FENCE.get().commit(delegate, commit) : delegate.commit(commit);
  }
}
