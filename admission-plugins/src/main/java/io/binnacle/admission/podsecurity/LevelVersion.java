package io.binnacle.admission.podsecurity;

/// A level of the Pod Security Standards as it is in a version of Kubernetes.
record LevelVersion(Level level, PolicyVersion version) {
  static final LevelVersion PRIVILEGED = new LevelVersion(Level.PRIVILEGED, PolicyVersion.LATEST);

  LevelVersion withLevel(Level other) {
    return new LevelVersion(other, version);
  }

  boolean isPrivileged() {
    return level == Level.PRIVILEGED;
  }

  /// Whether both allow the same pods: versions of the level `privileged` do not differ.
  boolean isEquivalent(LevelVersion other) {
    return equals(other) || (isPrivileged() && other.isPrivileged());
  }

  @Override
  public String toString() {
    return level + ":" + version;
  }
}
