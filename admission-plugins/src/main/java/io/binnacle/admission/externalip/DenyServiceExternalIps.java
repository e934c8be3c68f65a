package io.binnacle.admission.externalip;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.List;

/// The admission plugin DenyServiceExternalIPs: Services get no new `externalIPs`, by which a user
/// could intercept traffic to any address. Those that a Service has may stay. Thread-safe.
public final class DenyServiceExternalIps implements ValidatingAdmission {
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return (operation == Operation.CREATE || operation == Operation.UPDATE)
        && resource.equals(SERVICES)
        && subresource.isEmpty();
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    List<Value> old = externalIps(request.oldObject().orElse(ObjectValue.empty()));
    List<Value> current = externalIps(request.object().orElse(ObjectValue.empty()));
    return new HashSet<>(old).containsAll(current)
        ? Verdict.allowed()
        : new Verdict.Denied(
            AdmissionErrors.forbidden(
                request, "Use of external IPs is denied by admission control"));
  }

  private static List<Value> externalIps(ObjectValue service) {
    return service.items("spec", "externalIPs");
  }
}
