package io.binnacle.admissionpolicy;

import java.nio.file.Path;
import java.util.Optional;

/// The configuration of either plugin.
///
/// @param staticManifestsDir a directory with policies and bindings that apply before those of the
///   API (Kubernetes 1.37)
public record PolicySettings(Optional<Path> staticManifestsDir) {
  static final PolicySettings NONE = new PolicySettings(Optional.empty());

  public PolicySettings {
    staticManifestsDir = staticManifestsDir.filter(path -> !path.toString().isEmpty());
  }
}
