package io.binnacle.kernel.write;

import io.binnacle.kernel.admission.AdmissionPatchContext;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Runs admission: the plugins, and the server's own checks that cannot be disabled. Thread-safe;
/// blocks.
public interface AdmissionControl {

  /// Runs mutating admission and returns the object as the plugins change it; empty if the request
  /// has none.
  ///
  /// @param origin the client's request, which collects warnings and audit annotations
  /// @throws io.binnacle.apimachinery.error.ApiException when the request is denied
  Optional<ObjectValue> mutate(
      AdmissionRequest request, OperationRequest origin, AdmissionPatchContext patches);

  /// Runs validating admission.
  ///
  /// @param origin the client's request, which collects warnings and audit annotations
  /// @throws io.binnacle.apimachinery.error.ApiException when the request is denied
  void validate(AdmissionRequest request, OperationRequest origin);

  /// Runs validating admission for an object that a client restores.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException when the request is denied
  void validateRestored(AdmissionRequest request, OperationRequest origin);
}
