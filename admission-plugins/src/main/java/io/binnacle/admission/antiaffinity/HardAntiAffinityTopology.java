package io.binnacle.admission.antiaffinity;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodAffinityTerm;
import io.binnacle.views.core.v1.PodAntiAffinity;

/// The admission plugin LimitPodHardAntiAffinityTopology: a pod may require that others stay away
/// from its node, but not from its zone or region, which would keep them from many nodes.
/// Thread-safe.
public final class HardAntiAffinityTopology implements ValidatingAdmission {
  private static final String HOST_NAME = "kubernetes.io/hostname";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && resource.equals(Pod.TYPE.resource())
        && subresource.isEmpty();
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    PodAntiAffinity antiAffinity = object(request, Pod.TYPE).spec().affinity().podAntiAffinity();
    for (PodAffinityTerm term : antiAffinity.requiredDuringSchedulingIgnoredDuringExecution()) {
      String key = term.topologyKey();
      if (!key.equals(HOST_NAME)) {
        return AdmissionErrors.deny(
            request,
            "affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey "
                + key
                + " but only key "
                + HOST_NAME
                + " is allowed");
      }
    }
    return Verdict.allowed();
  }
}
