package io.binnacle.backend.raft.peer.proposal;

/// The result of one attempt to append an entry to the Raft log. The codes must never change, since
/// members of different versions exchange them.
public enum ProposalResult {
  /// The entry is committed, and the leader has applied it.
  COMMITTED(0),
  /// No leader accepted the entry, so this attempt certainly did not put it into a log.
  NOT_PROPOSED(1),
  /// The entry may be in a log.
  UNKNOWN(2);

  private final byte code;

  ProposalResult(int code) {
    this.code = (byte) code;
  }

  public byte code() {
    return code;
  }

  /// Returns the result with a code; [#UNKNOWN] for a code that only later versions know.
  static ProposalResult of(byte code) {
    return code == COMMITTED.code ? COMMITTED : code == NOT_PROPOSED.code ? NOT_PROPOSED : UNKNOWN;
  }
}
