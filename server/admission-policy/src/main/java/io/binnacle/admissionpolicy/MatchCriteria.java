package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.kinds.admission.MatchRule;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Selects the requests that a policy or a binding applies to: `matchConstraints` or
/// `matchResources`. Immutable and thread-safe.
///
/// @param rules the requests to select; empty if all
/// @param exclusions the requests to leave out
/// @param matchesEquivalents whether the rules also match requests to other versions of their
///   resources
record MatchCriteria(
    List<MatchRule> rules,
    List<MatchRule> exclusions,
    boolean matchesEquivalents,
    LabelSelector namespaces,
    LabelSelector objects) {

  static MatchCriteria of(ObjectValue resources) {
    return new MatchCriteria(
        resources.objects("resourceRules").stream().map(MatchRule::of).toList(),
        resources.objects("excludeResourceRules").stream().map(MatchRule::of).toList(),
        resources.text("matchPolicy").filter("Equivalent"::equals).isPresent(),
        selector(resources, "namespaceSelector"),
        selector(resources, "objectSelector"));
  }

  private static LabelSelector selector(ObjectValue resources, String name) {
    return resources.object(name).map(LabelSelector::of).orElse(LabelSelector.everything());
  }

  /// Returns whether a request with this operation and resource can match.
  ///
  /// @param equivalents the other versions and groups of the resource
  boolean mayMatch(
      Operation operation,
      GroupVersionResource resource,
      String subresource,
      List<EquivalentResource> equivalents) {
    return rules.isEmpty()
        || rules.stream()
            .anyMatch(
                rule ->
                    rule.covers(operation, resource, subresource)
                        || (matchesEquivalents
                            && equivalents.stream()
                                .anyMatch(
                                    other ->
                                        rule.covers(operation, other.resource(), subresource))));
  }

  /// Returns the resource for which the request matches: its own, or an equivalent one that the
  /// rules name; empty if it does not match.
  ///
  /// @throws SpiException when the Namespace of the object cannot be read
  Optional<EquivalentResource> match(PolicyRequest policyRequest) throws SpiException {
    AdmissionRequest request = policyRequest.request();
    if (!exclusions.isEmpty() && find(exclusions, policyRequest).isPresent()) {
      return Optional.empty();
    }
    Optional<EquivalentResource> matched =
        rules.isEmpty()
            ? Optional.of(new EquivalentResource(request.resource(), request.kind()))
            : find(rules, policyRequest);
    return matched.isPresent()
            && selectsObject(request)
            && (namespaces.isEmpty() || selectsNamespace(policyRequest))
        ? matched
        : Optional.empty();
  }

  private Optional<EquivalentResource> find(List<MatchRule> list, PolicyRequest policyRequest) {
    AdmissionRequest request = policyRequest.request();
    for (MatchRule rule : list) {
      if (rule.matches(request, request.resource())) {
        return Optional.of(new EquivalentResource(request.resource(), request.kind()));
      }
    }
    if (matchesEquivalents) {
      for (MatchRule rule : list) {
        for (EquivalentResource equivalent : policyRequest.equivalents()) {
          if (rule.matches(request, equivalent.resource())) {
            return Optional.of(equivalent);
          }
        }
      }
    }
    return Optional.empty();
  }

  private boolean selectsObject(AdmissionRequest request) {
    if (objects.isEmpty()) {
      return true;
    }
    // The options of a connection cannot have labels, so that no selector selects them.
    return request.operation() != Operation.CONNECT
        && (request.object().filter(objects::selects).isPresent()
            || request.oldObject().filter(objects::selects).isPresent());
  }

  /// Returns whether the Namespace of the object has the labels; true for cluster-scoped objects
  /// other than Namespaces.
  private boolean selectsNamespace(PolicyRequest policyRequest) throws SpiException {
    Optional<ObjectValue> namespace =
        policyRequest.isForNamespace()
            ? policyRequest.requestedNamespace()
            : policyRequest.namespace();
    return namespace.isEmpty() || namespaces.selects(namespace.get());
  }
}
