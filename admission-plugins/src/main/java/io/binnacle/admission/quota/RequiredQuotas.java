package io.binnacle.admission.quota;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.admission.quota.ResourceQuotaSettings.LimitedResource;
import io.binnacle.admission.quota.ResourceQuotaSettings.Scope;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.kinds.quota.QuotaScope;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Denies the use of limited resources and scopes in namespaces that have no quota for them.
record RequiredQuotas(List<LimitedResource> limited) {

  /// @param quotas all quotas of the request's namespace
  Optional<Status> refusal(
      List<QuotaAccount> quotas, AdmissionRequest request, Evaluator evaluator) {
    ObjectValue object = request.object().orElse(ObjectValue.empty());
    if (limited.isEmpty() || !addsUsage(quotas, object, request.oldObject(), evaluator)) {
      return Optional.empty();
    }
    List<String> resources = uncoveredResources(quotas, request, object, evaluator);
    if (!resources.isEmpty()) {
      String reason = "insufficient quota to consume: " + String.join(",", resources);
      return Optional.of(AdmissionErrors.forbidden(request, reason));
    }
    List<QuotaScope> scopes = uncoveredScopes(quotas, object, evaluator);
    // kube-apiserver returns a plain Go error here, which becomes a 500 without a reason.
    return scopes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Status.failure(500, "", "insufficient quota to match these scopes: " + asGo(scopes)));
  }

  /// Objects that are older than the limit can still be updated, unless they grow.
  private static boolean addsUsage(
      List<QuotaAccount> quotas,
      ObjectValue object,
      Optional<ObjectValue> old,
      Evaluator evaluator) {
    ResourceList counted =
        old.filter(
                before ->
                    quotas.stream()
                        .filter(quota -> quota.appliesTo(object, evaluator))
                        .allMatch(quota -> quota.appliesTo(before, evaluator)))
            .map(evaluator::usage)
            .orElse(ResourceList.none());
    return !evaluator.usage(object).minusClamped(counted).withoutZeros().isEmpty();
  }

  private List<String> uncoveredResources(
      List<QuotaAccount> quotas,
      AdmissionRequest request,
      ObjectValue object,
      Evaluator evaluator) {
    List<String> parts =
        limited.stream()
            .filter(entry -> entry.apiGroup().equals(request.resource().group()))
            .filter(entry -> entry.resource().equals(request.resource().resource()))
            .flatMap(entry -> entry.matchContains().stream())
            .toList();
    Set<String> covered =
        quotas.stream()
            .filter(quota -> quota.appliesTo(object, evaluator))
            .flatMap(quota -> quota.limitedResources().stream())
            .collect(Collectors.toSet());
    return evaluator.usage(object).withoutZeros().names().stream()
        .filter(name -> !covered.contains(name) && parts.stream().anyMatch(name::contains))
        .toList();
  }

  /// As in Kubernetes, an entry's scopes apply whatever its resource is.
  private List<QuotaScope> uncoveredScopes(
      List<QuotaAccount> quotas, ObjectValue object, Evaluator evaluator) {
    Set<String> covered =
        quotas.stream()
            .flatMap(quota -> QuotaScope.ofQuota(quota.stored().json()).stream())
            .filter(scope -> evaluator.matchesScope(scope, object))
            .map(QuotaScope::name)
            .collect(Collectors.toSet());
    return limited.stream()
        .flatMap(entry -> entry.matchScopes().stream())
        .map(Scope::toQuotaScope)
        .filter(scope -> !covered.contains(scope.name()) && evaluator.matchesScope(scope, object))
        .toList();
  }

  private static String asGo(List<QuotaScope> scopes) {
    return scopes.stream()
        .map(
            scope ->
                "{%s %s [%s]}"
                    .formatted(scope.name(), scope.operator(), String.join(" ", scope.values())))
        .collect(Collectors.joining(" ", "[", "]"));
  }
}
