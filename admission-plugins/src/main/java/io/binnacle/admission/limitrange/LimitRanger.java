package io.binnacle.admission.limitrange;

import static io.binnacle.admission.AdmissionRequests.changedIfDifferent;
import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.LimitRange;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// The admission plugin LimitRanger: sets default requests and limits of containers, and denies
/// containers, pods and claims outside the bounds of the namespace's LimitRanges. It handles new
/// and resized pods, and new and changed claims. Thread-safe.
public final class LimitRanger implements MutatingAdmission, ValidatingAdmission {
  private final TypedReader objects;
  private final KubernetesFeatures features;

  public LimitRanger(TypedReader objects, KubernetesFeatures features) {
    this.features = features;
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    if (resource.equals(Pod.TYPE.resource())) {
      return operation == Operation.CREATE
          ? subresource.isEmpty()
          : operation == Operation.UPDATE && subresource.equals("resize");
    }
    return resource.equals(PersistentVolumeClaim.TYPE.resource())
        && subresource.isEmpty()
        && isCreateOrUpdate(operation);
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    if (!request.resource().equals(Pod.TYPE.resource()) || oldObject(request).isBeingDeleted()) {
      return new Mutation.Unchanged();
    }
    Pod original = object(request, Pod.TYPE);
    Pod pod = original;
    for (LimitRange range : objects.list(LimitRange.TYPE, request.key().namespace())) {
      pod = LimitRangeDefaults.of(range).applyTo(pod);
    }
    return changedIfDifferent(original, pod);
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    if (oldObject(request).isBeingDeleted()) {
      return Verdict.allowed();
    }
    Optional<ObjectValue> accepted =
        request.oldObject().filter(_ -> VersionChange.LIMIT_RANGE_CHECKS_CHANGES.isIn(features));
    for (LimitRange range : objects.list(LimitRange.TYPE, request.key().namespace())) {
      List<String> errors =
          request.resource().equals(Pod.TYPE.resource())
              ? LimitRangeCheck.podErrors(range, object(request, Pod.TYPE), accepted.map(Pod::of))
              : LimitRangeCheck.claimErrors(
                  range,
                  object(request, PersistentVolumeClaim.TYPE),
                  accepted.map(PersistentVolumeClaim::of));
      if (!errors.isEmpty()) {
        return AdmissionErrors.deny(request, AggregateError.message(new LinkedHashSet<>(errors)));
      }
    }
    return Verdict.allowed();
  }
}
