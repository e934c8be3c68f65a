package io.binnacle.admission.quota;

import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.kinds.quota.EvaluatorRegistry;
import io.binnacle.kinds.quota.QuotaUsageLookup;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.views.ResourceType;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.Optional;

/// The admission plugin ResourceQuota: adds the usage of a new or changed object to the quotas of
/// its namespace, and denies the request when it exceeds one. The quota controller lowers the usage
/// again, e.g. when an object is deleted. Thread-safe.
public final class ResourceQuotaAdmission implements ValidatingAdmission {
  private final EvaluatorRegistry registry;
  private final QuotaBatches batches;

  public static ResourceQuotaAdmission of(ResourceQuotaSettings settings, PluginContext context) {
    return new ResourceQuotaAdmission(
        new EvaluatorRegistry(
            context.kubernetesFeatures(), context.clock(), QuotaUsageLookup.of(context.client())),
        new QuotaBatches(
            new QuotaLedger(new TypedClient(context.client())),
            new RequiredQuotas(settings.limitedResources())));
  }

  ResourceQuotaAdmission(EvaluatorRegistry registry, QuotaBatches batches) {
    this.registry = registry;
    this.batches = batches;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return switch (operation) {
      case CREATE -> subresource.isEmpty() && registry.find(resource).isPresent();
      case UPDATE -> registry.canUpdateChangeUsage(resource);
      case DELETE, CONNECT -> false;
    };
  }

  /// A dry run updates no quota.
  @Override
  public boolean sideEffects() {
    return false;
  }

  /// The usage of a ResourceClaim is computed from the fields of its stable version.
  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    ResourceType<ResourceClaim> claims = ResourceClaim.TYPE;
    return check(
        request.resource().qualifiedResource().equals(claims.resource().qualifiedResource())
            ? request
                .context()
                .convert(request, new EquivalentResource(claims.resource(), claims.kind()))
            : request);
  }

  private Verdict check(AdmissionRequest request) throws SpiException {
    Optional<Evaluator> resourceEvaluator = registry.find(request.resource());
    if (request.key().namespace().isEmpty()
        || resourceEvaluator.isEmpty()
        || !resourceEvaluator.get().affectsUsage(request)) {
      return Verdict.allowed();
    }
    Optional<Status> refusal = batches.evaluate(request, resourceEvaluator.get());
    return refusal.<Verdict>map(Verdict.Denied::new).orElse(Verdict.allowed());
  }
}
