package io.binnacle.admission.unconditional;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;

/// The admission plugin AlwaysAdmit, which allows every request: others may still deny it.
/// Deprecated in Kubernetes. Thread-safe.
public final class AlwaysAdmit implements ValidatingAdmission {
  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return true;
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    return Verdict.allowed();
  }
}
