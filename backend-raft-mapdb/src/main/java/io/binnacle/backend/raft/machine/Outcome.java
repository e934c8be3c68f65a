package io.binnacle.backend.raft.machine;

import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;

/// The outcome of an operation that was applied.
public sealed interface Outcome {

  /// Returns this outcome, or throws when the operation was refused or its outcome is unknown.
  default Outcome orThrow() throws StorageException {
    return switch (this) {
      case Refused refused -> throw refused.exception();
      case AlreadyApplied applied ->
          throw new StorageException(
              StorageException.Code.INDETERMINATE,
              "the operation was already applied; its outcome is no longer known");
      case WriteResult result -> result;
      case LeaseGranted granted -> granted;
      case Done done -> done;
    };
  }

  /// A write was committed, or its conditions did not hold.
  record WriteResult(CommitResult result) implements Outcome {}

  record LeaseGranted(long leaseId) implements Outcome {}

  /// An operation without a result was applied.
  record Done() implements Outcome {}

  /// The operation was refused, and nothing was changed.
  ///
  /// @param revision the revision for the exception, if the code requires one; otherwise 0
  record Refused(StorageException.Code code, String message, long revision) implements Outcome {
    public StorageException exception() {
      return new StorageException(code, message, revision);
    }
  }

  /// The operation was applied before; its outcome is no longer known here.
  record AlreadyApplied() implements Outcome {}
}
