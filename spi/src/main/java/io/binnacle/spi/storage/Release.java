package io.binnacle.spi.storage;

import java.util.Set;

/// The release of Binnacle that a member runs. A replicated store only carries it from member to
/// member; servers decide by it what all of them can read.
///
/// @param version the version, for people
/// @param features the names of what this release can read, and the first release cannot
/// @since 1.2
public record Release(String version, Set<String> features) {
  /// The first release, whose members answer but cannot tell what they run.
  public static final Release FIRST = new Release("first-release", Set.of());

  public Release {
    features = Set.copyOf(features);
  }
}
