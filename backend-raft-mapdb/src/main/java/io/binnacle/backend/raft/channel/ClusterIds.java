package io.binnacle.backend.raft.channel;

import java.util.UUID;

/// Makes the id of a cluster that was recovered from another one, so that any member can tell from
/// two ids which cluster has replaced which.
///
/// A cluster begins with a random UUID, of version 4, and has generation 0. Its successors have
/// version 8, which leaves the layout to the application. Stored ids depend on this layout:
///
/// | bits | |
/// |---|---|
/// | the upper 64, but for the version | as in the first cluster |
/// | 16 after the variant | the generation |
/// | the lowest 46 | random: two recoveries of one cluster make different clusters |
public final class ClusterIds {
  private static final int SUCCESSOR_VERSION = 8;
  private static final int VERSION_SHIFT = 12;
  private static final long VERSION_MASK = 0xfL << VERSION_SHIFT;
  private static final int GENERATION_SHIFT = 46;
  private static final long GENERATION_MASK = 0xffffL << GENERATION_SHIFT;

  private ClusterIds() {}

  /// Returns a new id for the cluster that replaces the given one.
  public static UUID successorOf(UUID former) {
    long generation = ((generation(former) + 1) << GENERATION_SHIFT) & GENERATION_MASK;
    return new UUID(
        lineage(former) | ((long) SUCCESSOR_VERSION << VERSION_SHIFT),
        (UUID.randomUUID().getLeastSignificantBits() & ~GENERATION_MASK) | generation);
  }

  /// Returns whether both clusters go back to the same one, and `cluster` by more recoveries.
  static boolean supersedes(UUID cluster, UUID other) {
    return lineage(cluster) == lineage(other) && generation(cluster) > generation(other);
  }

  private static long lineage(UUID cluster) {
    return cluster.getMostSignificantBits() & ~VERSION_MASK;
  }

  private static long generation(UUID cluster) {
    return cluster.version() == SUCCESSOR_VERSION
        ? (cluster.getLeastSignificantBits() & GENERATION_MASK) >>> GENERATION_SHIFT
        : 0;
  }
}
