package io.binnacle.cluster.formation;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;

/// Two clusters where the servers expect one. Both sides compute the same from it.
///
/// @param own the cluster of this server, with this server's own view
record SplitBrain(ThisServer self, ClusterSide own, ClusterSide other) {
  /// Leases and Events alone add up to this many writes soon, so a smaller lead says nothing.
  private static final long NEGLIGIBLE_WRITES = 1000;

  /// Whether this server must stop serving, so that clients do not write to both clusters.
  ///
  /// Only what does not change while the two sides compare it can decide. A cluster that lists this
  /// server only by its own mistake must not stop it.
  boolean fencesSelf() {
    return other.cluster().hasQuorum()
        && other.cluster().prevailsOver(own.cluster())
        && (isClaimed() || isRival());
  }

  /// Whether the other cluster has a member at this server's address, so its clients come here.
  private boolean isClaimed() {
    return other.cluster().members().values().stream()
        .anyMatch(member -> member.peerAddress().equals(self.peerAddress()));
  }

  private boolean isRival() {
    boolean isRestored = own.cluster().origin().inheritedRevision() > 0;
    return other.servers().entrySet().stream()
        .filter(server -> self.servers().contains(server.getKey()))
        .anyMatch(
            server -> isRestored || server.getValue().servers().contains(self.listed().toString()));
  }

  private boolean isOwnOlder() {
    return ClusterState.OLDEST_FIRST.compare(own.cluster(), other.cluster()) < 0;
  }

  String whyFenced() {
    return "the cluster %s on %s has a quorum, and this server belongs to another one; run \"binnacle doctor\""
        .formatted(other.cluster().id(), other.names());
  }

  Finding finding() {
    ClusterSide older = isOwnOlder() ? own : other;
    ClusterSide newer = isOwnOlder() ? other : own;
    long fork = Math.min(newer.cluster().origin().inheritedRevision(), older.cluster().revision());
    long olderWrites = older.cluster().writesAfter(fork);
    long newerWrites = newer.cluster().writesAfter(fork);
    boolean isCounted = !newer.cluster().origin().isUnknown();
    // The older cluster cannot be the source of data that is ahead of it.
    boolean hasOwnData = newer.cluster().origin().inheritedRevision() > older.cluster().revision();
    long lead = newerWrites - olderWrites;
    boolean keepsNewer = hasOwnData || (isCounted && lead > NEGLIGIBLE_WRITES);
    ClusterSide kept = keepsNewer ? newer : older;
    ClusterSide discarded = keepsNewer ? older : newer;
    String message =
        "the servers are two clusters: the older is %s, with %s writes that the other lacks; the newer is %s, with %s%s"
            .formatted(
                older.describe(),
                count(olderWrites, older),
                newer.describe(),
                count(newerWrites, newer),
                fencesSelf() ? "; this server serves no requests" : "");
    String remedy =
        ("to lose the least, keep the cluster on %s: stop %s; mount their volumes if one is missing,"
                + " or else move their data directories away; then start them. If the clusters are"
                + " meant to be separate, give each its own --servers and secret instead")
            .formatted(kept.names(), discarded.names());
    return Check.SPLIT_BRAIN.critical(message, remedy).about(other.cluster().id());
  }

  private static String count(long writes, ClusterSide side) {
    return (side.cluster().origin().isUnknown() ? "at most " : "about ") + writes;
  }
}
