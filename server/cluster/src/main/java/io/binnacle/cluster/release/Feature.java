package io.binnacle.cluster.release;

/// What leaves data in the store that an earlier release cannot use. Whoever adds such a thing adds
/// a constant, and passes [ClusterFeatures] before the first write.
public enum Feature {
  /// Encrypted objects. No server waits for it, but stores have its record.
  ENCRYPTION("encryption"),
  /// The keys of etcd's clients, which the first release counts towards the quota of objects.
  ETCD_ENDPOINT("etcd-endpoint"),
  /// Custom resources, which the first release leaves behind when it deletes their namespace or
  /// their definition.
  CUSTOM_RESOURCES("custom-resources");

  private final String id;

  Feature(String id) {
    this.id = id;
  }

  /// The name in the store and between members. It must never change.
  public String id() {
    return id;
  }
}
