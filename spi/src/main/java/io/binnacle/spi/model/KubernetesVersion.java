package io.binnacle.spi.model;

/// A release of Kubernetes, such as 1.36.3.
public record KubernetesVersion(int major, int minor, int patch) {
  /// Returns whether this release belongs to a minor version or to a later one.
  public boolean isAtLeast(int otherMajor, int otherMinor) {
    return major == otherMajor ? minor >= otherMinor : major > otherMajor;
  }

  /// Returns the version without the patch number: `1.36`.
  public String majorMinor() {
    return major + "." + minor;
  }

  /// Returns the release's tag, which Kubernetes' images have: `v1.36.3`.
  public String tag() {
    return "v" + majorMinor() + "." + patch;
  }

  /// Returns the version as a server reports it: `v1.36.3+binnacle`.
  public String gitVersion() {
    return tag() + "+binnacle";
  }
}
