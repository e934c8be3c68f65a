package io.binnacle.admission.unconditional;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;

/// The admission plugin AlwaysDeny, which denies every write, deletion and connection, the server's
/// own too. Deprecated in Kubernetes. Thread-safe.
public final class AlwaysDeny implements MutatingAdmission {
  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return true;
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    return AdmissionErrors.denyMutation(request, "admission control is denying all modifications");
  }

  @Override
  public boolean seesDeleteAndConnect() {
    return true;
  }
}
