package io.binnacle.admission.quota;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ObjectValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// What one request costs each of the quotas that apply to its object. Confined to one thread.
final class QuotaCharge {
  private final AdmissionRequest request;
  private final Evaluator evaluator;
  private final ObjectValue object;
  private final ResourceList usage;

  /// Has every account that applies, with an empty amount if the request is free there.
  private final Map<QuotaAccount, ResourceList> amounts = new LinkedHashMap<>();

  QuotaCharge(AdmissionRequest request, Evaluator evaluator, List<QuotaAccount> accounts) {
    this.request = request;
    this.evaluator = evaluator;
    this.object = request.object().orElse(ObjectValue.empty());
    List<QuotaAccount> applying =
        accounts.stream().filter(account -> account.appliesTo(object, evaluator)).toList();
    this.usage = applying.isEmpty() ? ResourceList.none() : evaluator.usage(object);
    applying.forEach(account -> amounts.put(account, amountFor(account)));
  }

  /// An update pays only for growth, unless it has moved the object into the quota's scope.
  private ResourceList amountFor(QuotaAccount account) {
    return request
        .oldObject()
        .filter(old -> request.operation() == Operation.UPDATE && account.appliesTo(old, evaluator))
        .map(old -> usage.minusClamped(evaluator.usage(old)))
        .orElse(usage)
        .withoutZeros()
        .only(account.limitedResources());
  }

  /// Returns why the request must be denied.
  Optional<String> objection() {
    return firstObjection(account -> account.whyUndecidable(object, evaluator))
        .or(this::whyInvalid)
        .or(this::whyExceeded);
  }

  private Optional<String> whyInvalid() {
    if (!usage.negativeNames().isEmpty()) {
      return Optional.of(
          "quota usage is negative for resource(s): " + String.join(",", usage.negativeNames()));
    }
    return !amounts.isEmpty()
            && request.operation() == Operation.UPDATE
            && request.oldObject().isEmpty()
        ? Optional.of("unable to get previous usage since prior version of object was not found")
        : Optional.empty();
  }

  /// An update of the status only reports usage that exists already, so it exceeds no quota.
  private Optional<String> whyExceeded() {
    return request.subresource().equals("status")
        ? Optional.empty()
        : firstObjection(
            account -> account.whyExceeded(amounts.getOrDefault(account, ResourceList.none())));
  }

  private Optional<String> firstObjection(Function<QuotaAccount, Optional<String>> check) {
    return amounts.keySet().stream().flatMap(account -> check.apply(account).stream()).findFirst();
  }

  boolean isFree() {
    return request.dryRun() || amounts.values().stream().allMatch(ResourceList::isEmpty);
  }

  void pay() {
    amounts.forEach(QuotaAccount::charge);
  }
}
