package io.binnacle.admissionpolicy;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Finds the policies that may match a request by its operation and its resource. Thread-safe.
///
/// @param <E> the type of the policies' compiled expressions
final class PolicyIndex<E> {
  private final List<BoundPolicy<E>> policies;
  private volatile SearchResults<E> results = new SearchResults<>(-1, new ConcurrentHashMap<>());

  /// The cached results of earlier searches.
  ///
  /// @param generation that of the catalog with the served resources: another catalog may have
  ///   other versions of a resource, which policies may name instead
  private record SearchResults<E>(long generation, Map<Key, List<BoundPolicy<E>>> policies) {}

  private record Key(Operation operation, GroupVersionResource resource, String subresource) {}

  PolicyIndex(List<BoundPolicy<E>> policies) {
    this.policies = policies;
  }

  List<BoundPolicy<E>> find(PolicyRequest policyRequest) {
    if (policies.isEmpty()) {
      return policies;
    }
    AdmissionRequest request = policyRequest.request();
    Key key = new Key(request.operation(), request.resource(), request.subresource());
    SearchResults<E> current = resultsFor(policyRequest.context().resources().generation());
    List<BoundPolicy<E>> found = current.policies().get(key);
    if (found == null) {
      found = search(key, policyRequest);
      current.policies().put(key, found);
    }
    return found;
  }

  private SearchResults<E> resultsFor(long generation) {
    SearchResults<E> current = results;
    if (current.generation() != generation) {
      current = new SearchResults<>(generation, new ConcurrentHashMap<>());
      results = current;
    }
    return current;
  }

  private List<BoundPolicy<E>> search(Key key, PolicyRequest request) {
    return policies.stream()
        .filter(
            policy ->
                policy
                    .criteria()
                    .mayMatch(
                        key.operation(), key.resource(), key.subresource(), request.equivalents()))
        .toList();
  }
}
