package io.binnacle.admission.quota;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/// The result of checking a request against the quotas of its namespace, as upstream's
/// `CheckRequest` does.
///
/// @param quotas the quotas in the given order, with the usage of the request added; unchanged if
///   the request is denied or adds no usage
/// @param refusal the error, when the request exceeds a quota
record QuotaCheck(List<Quota> quotas, Optional<Status> refusal) {

  static QuotaCheck of(List<Quota> quotas, AdmissionRequest request, Evaluator evaluator) {
    ObjectValue object = request.object().orElse(ObjectValue.empty());
    List<Integer> quotaIndexes = new ArrayList<>();
    for (int i = 0; i < quotas.size(); i++) {
      Quota quota = quotas.get(i);
      if (!quota.appliesTo(object, evaluator)) {
        continue;
      }
      SortedSet<String> limitedResources = evaluator.matchingResources(quota.hard().names());
      Optional<String> missing = evaluator.constraintError(limitedResources, object);
      if (missing.isPresent()) {
        return refuse(quotas, request, "failed quota: " + quota.name() + ": " + missing.get());
      }
      if (!quota.used().names().containsAll(limitedResources)) {
        return refuse(
            quotas,
            request,
            "status unknown for quota: "
                + quota.name()
                + ", resources: "
                + String.join(",", limitedResources));
      }
      quotaIndexes.add(i);
    }
    if (quotaIndexes.isEmpty()) {
      return new QuotaCheck(quotas, Optional.empty());
    }
    ResourceList usage = evaluator.usage(object);
    Set<String> negative = usage.negativeNames();
    if (!negative.isEmpty()) {
      return refuse(
          quotas,
          request,
          "quota usage is negative for resource(s): " + String.join(",", negative));
    }
    if (request.operation() == Operation.UPDATE && request.oldObject().isEmpty()) {
      return refuse(
          quotas,
          request,
          "unable to get previous usage since prior version of object was not found");
    }
    return withAddedUsage(
        quotas, request, addedUsage(quotas, quotaIndexes, request, evaluator, usage));
  }

  /// Returns the usage that the request adds to the quotas, by their index in `quotas`. For an
  /// update it is the difference between the new and the old object, if the quota applied to the
  /// old one too.
  private static Map<Integer, ResourceList> addedUsage(
      List<Quota> quotas,
      List<Integer> quotaIndexes,
      AdmissionRequest request,
      Evaluator evaluator,
      ResourceList usage) {
    Map<Integer, ResourceList> added = new LinkedHashMap<>();
    Optional<ObjectValue> old =
        request.operation() == Operation.UPDATE ? request.oldObject() : Optional.empty();
    for (int i : quotaIndexes) {
      boolean appliedToOld = old.isPresent() && quotas.get(i).appliesTo(old.get(), evaluator);
      ResourceList difference =
          appliedToOld ? usage.minusClamped(evaluator.usage(old.orElseThrow())) : usage;
      ResourceList nonZero = difference.withoutZeros();
      if (!nonZero.isEmpty()) {
        added.put(i, nonZero);
      }
    }
    return added;
  }

  private static QuotaCheck withAddedUsage(
      List<Quota> quotas, AdmissionRequest request, Map<Integer, ResourceList> added) {
    List<Quota> result = new ArrayList<>(quotas);
    for (Map.Entry<Integer, ResourceList> entry : added.entrySet()) {
      Quota quota = quotas.get(entry.getKey());
      ResourceList requested = entry.getValue().only(quota.hard().names());
      ResourceList used = quota.used().plus(requested);
      // An update of the status only reports usage that already exists, so it cannot exceed a
      // quota.
      if (!request.subresource().equals("status")) {
        Set<String> exceeded = used.only(requested.names()).namesExceeding(quota.hard());
        if (!exceeded.isEmpty()) {
          return refuse(
              quotas,
              request,
              "exceeded quota: "
                  + quota.name()
                  + ", requested: "
                  + requested.only(exceeded).formatted()
                  + ", used: "
                  + quota.used().only(exceeded).formatted()
                  + ", limited: "
                  + quota.hard().only(exceeded).formatted());
        }
      }
      result.set(entry.getKey(), quota.withUsage(used));
    }
    return new QuotaCheck(result, Optional.empty());
  }

  private static QuotaCheck refuse(List<Quota> quotas, AdmissionRequest request, String reason) {
    return new QuotaCheck(quotas, Optional.of(AdmissionErrors.forbidden(request, reason)));
  }
}
