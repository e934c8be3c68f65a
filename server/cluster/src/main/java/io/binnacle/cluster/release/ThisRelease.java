package io.binnacle.cluster.release;

import io.binnacle.spi.storage.Release;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The release that this process runs.
public final class ThisRelease {
  private ThisRelease() {}

  /// Returns the version in the jar's manifest; unpackaged classes have none.
  public static String version() {
    return Objects.requireNonNullElse(
        ThisRelease.class.getPackage().getImplementationVersion(), "unpackaged");
  }

  public static Release get() {
    return new Release(
        version(),
        Stream.concat(
                Stream.of(Feature.values()).map(Feature::id),
                VersionRecord.knownFeatures().stream())
            .collect(Collectors.toSet()));
  }
}
