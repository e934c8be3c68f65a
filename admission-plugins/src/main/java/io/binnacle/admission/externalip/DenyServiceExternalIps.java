package io.binnacle.admission.externalip;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.core.v1.Service;
import java.util.HashSet;
import java.util.List;

/// The admission plugin DenyServiceExternalIPs: Services get no new `externalIPs`, by which a user
/// could intercept traffic to any address. Those that a Service has may stay. Thread-safe.
public final class DenyServiceExternalIps implements ValidatingAdmission {

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && resource.equals(Service.TYPE.resource())
        && subresource.isEmpty();
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    List<String> old = oldObject(request, Service.TYPE).spec().externalIPs();
    List<String> current = object(request, Service.TYPE).spec().externalIPs();
    return new HashSet<>(old).containsAll(current)
        ? Verdict.allowed()
        : AdmissionErrors.deny(request, "Use of external IPs is denied by admission control");
  }
}
