package io.binnacle.admission.featuregate;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;

/// An admission plugin whose feature is off, so that it is never called.
public final class InactiveAdmission implements ValidatingAdmission {
  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return false;
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    return Verdict.allowed();
  }
}
