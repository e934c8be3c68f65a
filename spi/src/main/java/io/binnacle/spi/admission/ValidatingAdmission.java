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
///
/// A plugin implements one of the two methods `validate`: the second if it needs more information
/// about the request, such as its Namespace.
public non-sealed interface ValidatingAdmission extends AdmissionPlugin {

  /// Allows or denies the request.
  ///
  /// @throws SpiException when the plugin cannot decide; the request fails with 500
  default Verdict validate(AdmissionRequest request) throws SpiException {
    throw new UnsupportedOperationException("the plugin implements the other method `validate`");
  }

  /// Like [#validate(AdmissionRequest)], with access to the server. This is the method that the
  /// server calls.
  ///
  /// @since 1.1
  default Verdict validate(AdmissionRequest request, AdmissionContext context) throws SpiException {
    return validate(request);
  }
}
