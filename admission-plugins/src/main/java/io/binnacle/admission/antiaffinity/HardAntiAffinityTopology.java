package io.binnacle.admission.antiaffinity;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// The admission plugin LimitPodHardAntiAffinityTopology: a pod may require that others stay away
/// from its node, but not from its zone or region, which would keep them from many nodes.
/// Thread-safe.
public final class HardAntiAffinityTopology implements ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final String HOST_NAME = "kubernetes.io/hostname";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return (operation == Operation.CREATE || operation == Operation.UPDATE)
        && resource.equals(PODS)
        && subresource.isEmpty();
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    ObjectValue pod = request.object().orElse(ObjectValue.empty());
    for (Value term :
        pod.items(
            "spec",
            "affinity",
            "podAntiAffinity",
            "requiredDuringSchedulingIgnoredDuringExecution")) {
      String key = ((ObjectValue) term).text("topologyKey").orElse("");
      if (!key.equals(HOST_NAME)) {
        return new Verdict.Denied(
            AdmissionErrors.forbidden(
                request,
                "affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey "
                    + key
                    + " but only key "
                    + HOST_NAME
                    + " is allowed"));
      }
    }
    return Verdict.allowed();
  }
}
