package io.binnacle.kinds.admission;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// A rule in the `rules` of a webhook, or in the `resourceRules` or `excludeResourceRules` of a
/// policy. In each list, `*` stands for anything.
///
/// @param resources resources such as `pods`, `pods/status` or `*/scale`
/// @param scope `Cluster`, `Namespaced` or `*`
/// @param names the names of the objects; empty for all, as in every rule of a webhook
public record MatchRule(
    List<String> operations,
    List<String> groups,
    List<String> versions,
    List<String> resources,
    String scope,
    List<String> names) {
  private static final String ANYTHING = "*";
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");

  public static MatchRule of(ObjectValue rule) {
    return new MatchRule(
        rule.texts("operations"),
        rule.texts("apiGroups"),
        rule.texts("apiVersions"),
        rule.texts("resources"),
        rule.text("scope").orElse(ANYTHING),
        rule.texts("resourceNames"));
  }

  /// Returns whether the rule matches the operation and the resource, regardless of its scope and
  /// its resource names.
  ///
  /// @param resource the resource of the request, or an equivalent one
  public boolean covers(Operation operation, GroupVersionResource resource, String subresource) {
    return includes(operations, operation.name())
        && includes(groups, resource.group())
        && includes(versions, resource.version())
        && coversResource(resource.resource(), subresource);
  }

  private static boolean includes(List<String> items, String value) {
    return items.contains(ANYTHING) || items.contains(value);
  }

  private boolean coversResource(String resource, String subresource) {
    for (String pattern : resources) {
      int slash = pattern.indexOf('/');
      String main = slash < 0 ? pattern : pattern.substring(0, slash);
      String sub = slash < 0 ? "" : pattern.substring(slash + 1);
      if ((main.equals(ANYTHING) || main.equals(resource))
          && (sub.equals(ANYTHING) || sub.equals(subresource))) {
        return true;
      }
    }
    return false;
  }

  /// Returns whether the rule matches a request.
  ///
  /// @param resource the resource of the request, or an equivalent one
  public boolean matches(AdmissionRequest request, GroupVersionResource resource) {
    return covers(request.operation(), resource, request.subresource())
        && coversScope(isClusterScoped(request))
        && (names.isEmpty() || names.contains(request.key().name()));
  }

  /// Returns whether the object of a request is cluster-scoped.
  public static boolean isClusterScoped(AdmissionRequest request) {
    return request.resource().equals(NAMESPACES) || request.key().namespace().isEmpty();
  }

  /// Returns whether the rule's scope includes cluster-scoped objects, or else namespaced ones.
  public boolean coversScope(boolean isClusterScoped) {
    return switch (scope) {
      case ANYTHING -> true;
      case "Cluster" -> isClusterScoped;
      case "Namespaced" -> !isClusterScoped;
      default -> false;
    };
  }
}
