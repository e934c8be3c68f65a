package io.binnacle.spi.admission;

import io.binnacle.spi.SpiException;

/// Changes objects before they are validated and stored. Must be idempotent: it may be called again
/// with its own result.
///
/// ```java
/// public Mutation mutate(AdmissionRequest request) {
///   ObjectValue pod = request.object().orElseThrow();
///   if (pod.text("metadata", "labels", "team").isPresent()) {
///     return new Mutation.Unchanged();
///   }
///   ObjectValue labelled = pod.withAt(Value.of("unknown"), "metadata", "labels", "team");
///   return new Mutation.Changed(labelled, List.of("label team is missing; set to unknown"));
/// }
/// ```
public non-sealed interface MutatingAdmission extends AdmissionPlugin {

  /// Returns the changed object, or states that the object is unchanged or the request denied. By
  /// default, called only for CREATE and UPDATE.
  ///
  /// @throws SpiException when the plugin cannot decide; the request fails with 500
  Mutation mutate(AdmissionRequest request) throws SpiException;

  /// Whether [#mutate] also gets the deletions and connections that [#handles] accepts. It cannot
  /// change their objects, only deny them before the validating plugins run.
  default boolean seesDeleteAndConnect() {
    return false;
  }
}
