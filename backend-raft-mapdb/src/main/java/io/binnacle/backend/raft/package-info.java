/// The storage backend `raft-mapdb`: a log that Ratis replicates, a deterministic state machine,
/// and snapshots in files of MapDB.
///
/// # The path of a write
///
/// On the leader: `RaftStore.commit` proposes an operation → `ProposalBatcher` gathers the
/// operations of concurrent writers into one log entry → `RatisProposer` appends it to the log →
/// Ratis replicates it until a quorum has it on disk → every member's `RatisStateMachine` applies
/// it, in the order of the log → the caller gets the outcome.
///
/// A follower forwards: its `ProposalBatcher` hands the log entry to `ProposalForwarder`, which
/// sends it to the leader over the members' own connections. There `PeerListener` receives it,
/// `PeerCallHandler` decodes it, and the leader's `ProposalBatcher` proposes the operations
/// together with its own, as above. The answer only says whether they were committed. The outcome
/// comes from the follower's own `RatisStateMachine`, when it applies the entry; so the caller can
/// read there what it wrote.
///
/// An answer may be lost, or the leader may change. Then the follower proposes the operation again,
/// under the same `OperationId`, until the deadline; the state machine remembers the ids of the
/// last operations and applies each at most once. A write that ends without an outcome fails with
/// `INDETERMINATE` if the operation may be in a log. Otherwise it fails with `NO_LEADER` or
/// `TIMEOUT`.
@NullMarked
package io.binnacle.backend.raft;

import org.jspecify.annotations.NullMarked;
