package io.binnacle.backend.raft.peer.call;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.spi.storage.StorageException;
import java.util.function.Function;

/// Proposes operations for the member's own upkeep. Thread-safe.
public interface Proposer {
  /// Returns when this member has applied the operation.
  Outcome propose(Function<OperationId, Operation> operation) throws StorageException;
}
