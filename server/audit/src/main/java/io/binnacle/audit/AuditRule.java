package io.binnacle.audit;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.UserInfo;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A rule of an audit policy. An empty list matches everything.
///
/// @param users the names of users
/// @param paths the paths that are not resources; `*` at the end of one stands for any rest
/// @param omitManagedFields whether bodies are recorded without `managedFields`; empty for the
///   policy's value
record AuditRule(
    AuditLevel level,
    List<String> users,
    List<String> groups,
    List<String> verbs,
    List<Resources> resources,
    List<String> namespaces,
    List<String> paths,
    Set<AuditStage> omittedStages,
    Optional<Boolean> omitManagedFields) {

  /// Resources of an API group.
  ///
  /// @param group the group; `*` for all groups
  /// @param resources such as `pods`, `pods/log`, `pods/*`, `*/scale` and `*`
  /// @param names the names of objects
  record Resources(String group, List<String> resources, List<String> names) {
    private boolean match(ResourceAccess request) {
      if (!group.equals("*") && !group.equals(request.group())) {
        return false;
      }
      return resources.isEmpty()
          || (matchesAny(names, request.name())
              && resources.stream().anyMatch(pattern -> matches(pattern, request)));
    }

    private static boolean matches(String pattern, ResourceAccess request) {
      String resource = request.resource();
      String subresource = request.subresource();
      return pattern.equals("*")
          || pattern.equals(subresource.isEmpty() ? resource : resource + "/" + subresource)
          || (!subresource.isEmpty() && pattern.equals("*/" + subresource))
          || pattern.equals(resource + "/*");
    }
  }

  /// @param user the authenticated user, even if the request impersonates another one
  boolean matches(UserInfo user, AccessRequest request) {
    return matchesAny(users, user.name())
        && (groups.isEmpty() || !Collections.disjoint(groups, user.groups()))
        && matchesAny(verbs, request.verb())
        && switch (request) {
          case ResourceAccess resource ->
              !isForPathsAlone()
                  && matchesAny(namespaces, resource.namespace())
                  && (resources.isEmpty()
                      || resources.stream().anyMatch(rule -> rule.match(resource)));
          case PathAccess path ->
              namespaces.isEmpty()
                  && resources.isEmpty()
                  && (paths.isEmpty()
                      || paths.stream().anyMatch(pattern -> matches(pattern, path.path())));
        };
  }

  private boolean isForPathsAlone() {
    return !paths.isEmpty() && namespaces.isEmpty() && resources.isEmpty();
  }

  private static boolean matchesAny(List<String> accepted, String value) {
    return accepted.isEmpty() || accepted.contains(value);
  }

  private static boolean matches(String pattern, String path) {
    return pattern.endsWith("*")
        ? path.startsWith(pattern.substring(0, pattern.length() - 1))
        : path.equals(pattern);
  }
}
