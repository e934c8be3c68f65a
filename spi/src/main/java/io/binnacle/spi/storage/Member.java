package io.binnacle.spi.storage;

/// One member of a replicated store.
///
/// @param id the name with which it joined
/// @param address the address at which its peers reach it, `host:port`
/// @param role its current role
/// @param appliedIndex the last log index that it is known to have applied
/// @param lag how many log entries it is known to be behind
/// @param reachable whether it answered just now; if not, `appliedIndex` may be 0
public record Member(
    String id, String address, Role role, long appliedIndex, long lag, boolean reachable) {

  /// A member that can be reached.
  public Member(String id, String address, Role role, long appliedIndex, long lag) {
    this(id, address, role, appliedIndex, lag, /* reachable= */ true);
  }

  /// The role of a member.
  public enum Role {
    LEADER,
    FOLLOWER,
    LEARNER
  }
}
