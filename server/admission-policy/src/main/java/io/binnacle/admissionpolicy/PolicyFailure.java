package io.binnacle.admissionpolicy;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// Thrown when a policy or the `matchConditions` of a webhook cannot be evaluated for a request, so
/// that the `failurePolicy` applies. The message is kube-apiserver's.
final class PolicyFailure extends SpiException {
  private static final long serialVersionUID = 1;

  PolicyFailure(String message) {
    super(ErrorKind.CALLER, "POLICY_FAILURE", message);
  }
}
