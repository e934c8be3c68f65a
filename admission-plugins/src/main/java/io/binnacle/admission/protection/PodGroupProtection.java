package io.binnacle.admission.protection;

import static io.binnacle.admission.AdmissionRequests.changedIfDifferent;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;

/// The admission plugin PodGroupProtection: adds a finalizer to new PodGroups. A controller removes
/// it when the group's pods have ended. Thread-safe.
public final class PodGroupProtection implements MutatingAdmission {
  /// Otherwise a resource of that name is a custom one.
  private final boolean servesGroups;

  public PodGroupProtection(KubernetesFeatures features) {
    this.servesGroups = features.serves(PodGroup.TYPE.resource());
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return servesGroups
        && operation == Operation.CREATE
        && subresource.isEmpty()
        && resource.equals(PodGroup.TYPE.resource());
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    PodGroup group = object(request, PodGroup.TYPE);
    return changedIfDifferent(group, group.withFinalizer(PodGroup.PROTECTION_FINALIZER));
  }
}
