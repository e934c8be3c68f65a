package io.binnacle.validate;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ObjectId;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// An object of the manifests that the server has accepted, with all that exists because of it.
///
/// @param source as it was read, with its namespace
/// @param minAvailable how many of its Pods keep running during a rollout
record Footprint(ManifestObject source, ObjectValue stored, List<Part> parts, int minAvailable) {
  enum Lifetime {
    /// Until an upgrade replaces it.
    CURRENT,
    /// It stays after an upgrade, as a claim or an old ReplicaSet does.
    KEPT,
    /// It ends, and may run before or after the other objects are created.
    ONCE,
    /// It ends, and runs again later.
    RECURRING
  }

  /// @param object one of `count` objects that are alike
  record Part(
      Subject subject,
      GroupVersionResource resource,
      ObjectValue object,
      long count,
      Lifetime lifetime) {}

  /// Returns the identity of an object whose namespace is as its kind requires.
  static ObjectId idOf(ManifestObject object) {
    return ObjectId.of(object, !Metadata.text(object.value(), "namespace").isEmpty());
  }

  boolean hasTemplateOf(ObjectValue workload) {
    return stored.at("spec", "template").equals(workload.at("spec", "template"));
  }
}
