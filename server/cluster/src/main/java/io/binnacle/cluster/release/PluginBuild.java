package io.binnacle.cluster.release;

import java.lang.module.ModuleDescriptor;

/// A plugin's jar as a server has it.
///
/// @param version its `Binnacle-Plugin-Version`
/// @param checksum tells apart two builds with one version
public record PluginBuild(String version, String checksum) {

  /// Whether this version is known to follow another: `1.10` follows `1.9`, and `1.0` follows
  /// `1.0-SNAPSHOT`. Versions that do not begin with a number or with `v` have no order.
  public boolean follows(String other) {
    try {
      return parse(version).compareTo(parse(other)) > 0;
    } catch (IllegalArgumentException unordered) {
      return false;
    }
  }

  private static ModuleDescriptor.Version parse(String version) {
    return ModuleDescriptor.Version.parse(version.replaceFirst("^v", ""));
  }
}
