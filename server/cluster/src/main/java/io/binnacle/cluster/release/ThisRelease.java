package io.binnacle.cluster.release;

import io.binnacle.spi.storage.Release;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The release that this process runs.
public final class ThisRelease {
  /// Releases up to 0.6.0 record these [ClusterFeatures] in a store, and ask each member for them.
  private static final List<String> FEATURES =
      List.of("encryption", "etcd-endpoint", "custom-resources");

  private ThisRelease() {}

  /// Returns the version in the jar's manifest; unpackaged classes have none.
  public static String version() {
    return Objects.requireNonNullElse(
        ThisRelease.class.getPackage().getImplementationVersion(), "unpackaged");
  }

  public static Release get() {
    return new Release(
        version(),
        Stream.concat(FEATURES.stream(), VersionRecord.knownFeatures().stream())
            .collect(Collectors.toSet()));
  }
}
