package io.binnacle.kernel.catalog;

/// A release of Kubernetes, such as 1.36.3.
public record KubernetesVersion(int major, int minor, int patch) {
  /// Returns the version without the patch number: `1.36`.
  public String majorMinor() {
    return major + "." + minor;
  }

  /// Returns the version as a server reports it: `v1.36.3+binnacle`.
  public String gitVersion() {
    return "v" + majorMinor() + "." + patch + "+binnacle";
  }
}
