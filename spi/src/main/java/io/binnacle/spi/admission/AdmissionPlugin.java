package io.binnacle.spi.admission;

import io.binnacle.spi.model.GroupVersionResource;

/// A plugin that changes objects before they are stored, or that allows or denies requests: writes,
/// deletions, and connections such as `exec`. Thread-safe; may block, within the server's time
/// limit. One class may implement both [MutatingAdmission] and [ValidatingAdmission]. Also
/// implements [io.binnacle.spi.Lifecycle] if it has something to start.
///
/// A plugin that is called for new and changed pods, but not for their status:
///
/// ```java
/// public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
///   return resource.qualifiedResource().equals("pods")
///       && subresource.isEmpty()
///       && (operation == Operation.CREATE || operation == Operation.UPDATE);
/// }
/// ```
public sealed interface AdmissionPlugin permits MutatingAdmission, ValidatingAdmission {

  /// Returns whether the plugin must be called for requests with this operation, resource and
  /// subresource. Must be pure and quick; the server may cache the result.
  ///
  /// A plugin that accepts only some versions of a resource is also called for requests in the
  /// other versions. The server converts those to a version that the plugin accepts, and converts a
  /// changed object back.
  ///
  /// @param subresource e.g. `status`; empty for the resource itself
  boolean handles(Operation operation, GroupVersionResource resource, String subresource);

  /// Whether admitting has effects outside the object. Such a plugin is not called for a dry run;
  /// the dry run fails instead.
  default boolean sideEffects() {
    return false;
  }
}
