package io.binnacle.admission.limitrange;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The admission plugin LimitRanger: sets default requests and limits of containers, and denies
/// containers, pods and claims outside the bounds of the namespace's LimitRanges. It handles new
/// and resized pods, and new and changed claims. Thread-safe.
public final class LimitRanger implements MutatingAdmission, ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource CLAIMS =
      GroupVersionResource.core("persistentvolumeclaims");
  private static final GroupVersionResource LIMIT_RANGES = GroupVersionResource.core("limitranges");

  private final ObjectReader objects;

  public LimitRanger(ObjectReader objects) {
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    if (resource.equals(PODS)) {
      return operation == Operation.CREATE
          ? subresource.isEmpty()
          : operation == Operation.UPDATE && subresource.equals("resize");
    }
    return resource.equals(CLAIMS)
        && subresource.isEmpty()
        && (operation == Operation.CREATE || operation == Operation.UPDATE);
  }

  @Override
  public boolean sideEffects() {
    return false;
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    ObjectValue object = request.object().orElse(ObjectValue.empty());
    if (!request.resource().equals(PODS) || isBeingDeleted(request)) {
      return new Mutation.Unchanged();
    }
    ObjectValue pod = object;
    for (ObjectValue range : objects.list(LIMIT_RANGES, request.key().namespace())) {
      pod = LimitRangeDefaults.of(range).applyTo(pod);
    }
    return pod.equals(object) ? new Mutation.Unchanged() : new Mutation.Changed(pod, List.of());
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    if (isBeingDeleted(request)) {
      return Verdict.allowed();
    }
    ObjectValue object = request.object().orElse(ObjectValue.empty());
    for (ObjectValue range : objects.list(LIMIT_RANGES, request.key().namespace())) {
      List<String> errors =
          request.resource().equals(PODS)
              ? LimitRangeItem.podErrors(range, object)
              : LimitRangeItem.claimErrors(range, object);
      Optional<Status> refusal = AdmissionErrors.forbidden(request, errors);
      if (refusal.isPresent()) {
        return new Verdict.Denied(refusal.get());
      }
    }
    return Verdict.allowed();
  }

  private static boolean isBeingDeleted(AdmissionRequest request) {
    return request
        .oldObject()
        .flatMap(old -> old.text("metadata", "deletionTimestamp"))
        .isPresent();
  }
}
