package io.binnacle.spi.admission;

import io.binnacle.spi.SpiException;

/// Allows or denies requests, after all mutating plugins have changed the objects in them.
///
/// ```java
/// public Verdict validate(AdmissionRequest request) {
///   ObjectValue pod = request.object().orElseThrow(); // handles() excludes deletions
///   return pod.text("metadata", "labels", "team").isPresent()
///       ? Verdict.allowed()
///       : new Verdict.Denied(Status.failure(403, "Forbidden", "the label team is required"));
/// }
/// ```
public non-sealed interface ValidatingAdmission extends AdmissionPlugin {

  /// Allows or denies the request.
  ///
  /// @throws SpiException when the plugin cannot decide; the request fails with 500
  Verdict validate(AdmissionRequest request) throws SpiException;

  /// Allows or denies the creation of an object by `binnacle undelete`, for which no other method
  /// of admission is called. Allows it by default, because the object was admitted before. But the
  /// cluster administrator supplies that object, so a rule that must bind administrators too needs
  /// `return validate(request);` here. A dry run calls this method even if the plugin has [side
  /// effects][#sideEffects].
  ///
  /// @throws SpiException when the plugin cannot decide; the request fails with 500
  default Verdict validateRestored(AdmissionRequest request) throws SpiException {
    return Verdict.allowed();
  }
}
