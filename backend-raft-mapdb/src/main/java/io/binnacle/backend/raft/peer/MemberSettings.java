package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.peer.log.LogLimits;
import java.time.Duration;

/// The settings of a member.
///
/// @param electionTimeout the minimum time that a follower waits for the leader before it asks for
///   votes
/// @param hashInterval the interval at which the hashes of the members' states are compared; zero
///   for never
/// @param scrubInterval the pause between two checks of all files; zero for checks on request only
public record MemberSettings(
    LogLimits limits, Duration electionTimeout, Duration hashInterval, Duration scrubInterval) {

  /// Returns by how much a longer election timeout than the default stretches the waits that depend
  /// on it.
  double slowdown() {
    return Math.max(1, timeScale());
  }

  /// Returns the ratio of the election timeout to its default.
  double timeScale() {
    return (double) electionTimeout.toMillis() / RaftMember.ELECTION_TIMEOUT.toMillis();
  }

  /// Returns how long a damaged member waits for the others at its start.
  Duration quorumTimeout() {
    return electionTimeout.multipliedBy(33);
  }
}
