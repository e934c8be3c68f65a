package io.binnacle.admission.webhook;

import io.binnacle.kinds.admission.MatchRule;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;

/// The attributes of a request by which the rules of webhooks match. Requests with equal attributes
/// match the same rules.
///
/// @param clusterScoped whether the object is in no namespace
/// @param equivalents the other versions and groups in which the resource is served
record RequestAttributes(
    Operation operation,
    GroupVersionResource resource,
    String subresource,
    boolean clusterScoped,
    List<EquivalentResource> equivalents) {

  static RequestAttributes of(AdmissionRequest request, List<EquivalentResource> equivalents) {
    return new RequestAttributes(
        request.operation(),
        request.resource(),
        request.subresource(),
        MatchRule.isClusterScoped(request),
        equivalents);
  }

  /// Returns whether a rule matches the request.
  ///
  /// @param asResource the resource of the request, or an equivalent one
  boolean match(MatchRule rule, GroupVersionResource asResource) {
    return rule.coversScope(clusterScoped) && rule.covers(operation, asResource, subresource);
  }
}
