package io.binnacle.authz.rbac;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// A `PolicyRule` of an RBAC role. Its `groups`, `names` and `paths` are the `apiGroups`,
/// `resourceNames` and `nonResourceURLs` of the API. Immutable.
record PolicyRule(
    List<String> verbs,
    List<String> groups,
    List<String> resources,
    List<String> names,
    List<String> paths) {
  private static final String ALL = "*";

  static List<PolicyRule> of(ObjectValue role) {
    List<PolicyRule> rules = new ArrayList<>();
    for (ObjectValue rule : role.objects("rules")) {
      rules.add(
          new PolicyRule(
              rule.texts("verbs"),
              rule.texts("apiGroups"),
              rule.texts("resources"),
              rule.texts("resourceNames"),
              rule.texts("nonResourceURLs")));
    }
    return rules;
  }

  boolean allows(AccessRequest request) {
    return switch (request) {
      case PathAccess path ->
          hasVerb(path.verb()) && paths.stream().anyMatch(p -> covers(p, path.path()));
      case ResourceAccess access ->
          hasVerb(access.verb())
              && (groups.contains(ALL) || groups.contains(access.group()))
              && hasResource(access)
              && (names.isEmpty() || names.contains(access.name()));
    };
  }

  private boolean hasVerb(String verb) {
    return verbs.contains(ALL) || verbs.contains(verb);
  }

  private boolean hasResource(ResourceAccess access) {
    String requested =
        access.subresource().isEmpty()
            ? access.resource()
            : access.resource() + "/" + access.subresource();
    for (String resource : resources) {
      boolean anyWithSubresource =
          !access.subresource().isEmpty() && resource.equals("*/" + access.subresource());
      if (resource.equals(ALL) || resource.equals(requested) || anyWithSubresource) {
        return true;
      }
    }
    return false;
  }

  private static boolean covers(String pattern, String path) {
    return pattern.equals(ALL)
        || pattern.equals(path)
        || (pattern.endsWith(ALL) && path.startsWith(pattern.substring(0, pattern.length() - 1)));
  }
}
