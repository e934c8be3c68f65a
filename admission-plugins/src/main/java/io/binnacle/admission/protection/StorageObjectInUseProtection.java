package io.binnacle.admission.protection;

import static io.binnacle.admission.AdmissionRequests.changedIfDifferent;
import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.storage.v1.VolumeAttributesClass;
import java.util.Map;

/// The admission plugin StorageObjectInUseProtection: adds a finalizer to new volumes, claims and
/// volume attributes classes. A controller removes it when the object is no longer in use.
/// Thread-safe.
public final class StorageObjectInUseProtection implements MutatingAdmission {
  private static final Map<String, String> FINALIZERS =
      Map.of(
          PersistentVolumeClaim.TYPE.resource().qualifiedResource(),
          "kubernetes.io/pvc-protection",
          PersistentVolume.TYPE.resource().qualifiedResource(),
          "kubernetes.io/pv-protection",
          VolumeAttributesClass.TYPE.resource().qualifiedResource(),
          "kubernetes.io/vac-protection");

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE
        && subresource.isEmpty()
        && FINALIZERS.containsKey(resource.qualifiedResource());
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    AnyObject object = object(request);
    return changedIfDifferent(
        object,
        object.withFinalizer(FINALIZERS.getOrDefault(request.resource().qualifiedResource(), "")));
  }
}
