package io.binnacle.spi.admission;

import io.binnacle.spi.SpiException;

/// Changes objects before they are validated and stored. Must be idempotent: it may be called again
/// with its own result.
///
/// ```java
/// public Mutation mutate(AdmissionRequest request) {
///   ObjectValue pod = request.object().orElseThrow(); // handles() excludes deletions
///   if (pod.text("metadata", "labels", "team").isPresent()) {
///     return new Mutation.Unchanged();
///   }
///   ObjectValue labelled = pod.withAt(Value.of("unknown"), "metadata", "labels", "team");
///   return new Mutation.Changed(labelled, List.of("label team is missing; set to unknown"));
/// }
/// ```
///
/// A plugin implements one of the two methods `mutate`. The first is called for the operations
/// CREATE and UPDATE only. The second is called for all operations that [#handles] accepts, and can
/// get more information about the request from the server, for example its Namespace. Objects
/// cannot be changed by a request that deletes them or connects to them.
public non-sealed interface MutatingAdmission extends AdmissionPlugin {

  /// Returns the changed object, or states that the object is unchanged or the request denied.
  ///
  /// @throws SpiException when the plugin cannot decide; the request fails with 500
  default Mutation mutate(AdmissionRequest request) throws SpiException {
    throw new UnsupportedOperationException("the plugin implements the other method `mutate`");
  }

  /// Like [#mutate(AdmissionRequest)], with access to the server. This is the method that the
  /// server calls.
  ///
  /// @since 1.1
  default Mutation mutate(AdmissionRequest request, AdmissionContext context) throws SpiException {
    return switch (request.operation()) {
      case CREATE, UPDATE -> mutate(request);
      case DELETE, CONNECT -> new Mutation.Unchanged();
    };
  }
}
