package io.binnacle.admission.webhook;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A rule of a webhook configuration: which requests the webhook is called for.
///
/// @param operations names of operations, or `*`
/// @param groups API groups, or `*`
/// @param versions API versions, or `*`
record WebhookRule(
    Set<String> operations,
    Set<String> groups,
    Set<String> versions,
    List<ResourcePattern> resources,
    Scope scope) {
  private static final String ANY = "*";

  /// An entry of `resources`, such as `pods`, `pods/status`, `pods/*` or `*/scale`.
  ///
  /// @param subresource empty for the resource itself
  record ResourcePattern(String resource, String subresource) {

    static ResourcePattern of(String pattern) {
      int slash = pattern.indexOf('/');
      return slash < 0
          ? new ResourcePattern(pattern, "")
          : new ResourcePattern(pattern.substring(0, slash), pattern.substring(slash + 1));
    }

    boolean matches(String requested, String requestedSubresource) {
      return (resource.equals(ANY) || resource.equals(requested))
          && (subresource.equals(ANY) || subresource.equals(requestedSubresource));
    }
  }

  enum Scope {
    ALL,
    NAMESPACED,
    CLUSTER;

    private static Scope of(String name) {
      return switch (name) {
        case "Namespaced" -> NAMESPACED;
        case "Cluster" -> CLUSTER;
        default -> ALL;
      };
    }
  }

  static WebhookRule of(ObjectValue rule) {
    return new WebhookRule(
        texts(rule.items("operations")),
        texts(rule.items("apiGroups")),
        texts(rule.items("apiVersions")),
        texts(rule.items("resources")).stream().map(ResourcePattern::of).toList(),
        Scope.of(rule.text("scope").orElse("")));
  }

  private static Set<String> texts(List<Value> values) {
    return values.stream()
        .filter(TextValue.class::isInstance)
        .map(value -> ((TextValue) value).text())
        .collect(Collectors.toUnmodifiableSet());
  }

  /// Returns whether the rule matches a request.
  ///
  /// @param resource the resource of the request, or an equivalent one
  boolean matches(RequestAttributes request, GroupVersionResource resource) {
    return matchesScope(request.clusterScoped())
        && contains(operations, request.operation().name())
        && contains(groups, resource.group())
        && contains(versions, resource.version())
        && resources.stream()
            .anyMatch(pattern -> pattern.matches(resource.resource(), request.subresource()));
  }

  private boolean matchesScope(boolean clusterScoped) {
    return switch (scope) {
      case ALL -> true;
      case NAMESPACED -> !clusterScoped;
      case CLUSTER -> clusterScoped;
    };
  }

  private static boolean contains(Set<String> names, String name) {
    return names.contains(ANY) || names.contains(name);
  }
}
