package io.binnacle.authz.abac;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.Set;

/// An ABAC policy: what a user or a group may do. In fields other than `user` and `group`, `*`
/// matches everything, and an empty text only an empty text. Immutable.
///
/// @param user empty for any user of the group
/// @param group empty for any group of the user
/// @param readOnly whether it allows only to get, list and watch
record Policy(
    String user,
    String group,
    boolean readOnly,
    String apiGroup,
    String resource,
    String namespace,
    String path) {
  private static final String ALL = "*";
  private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");

  boolean matchesUser(UserInfo subject) {
    boolean namesSubject = !user.isEmpty() || !group.isEmpty();
    return namesSubject
        && (user.isEmpty() || user.equals(subject.name()))
        && (group.isEmpty() || subject.inGroup(group));
  }

  boolean allows(AccessRequest request) {
    return matchesUser(request.user())
        && (!readOnly || READ_VERBS.contains(request.verb()))
        && switch (request) {
          case ResourceAccess access ->
              matches(namespace, access.namespace())
                  && matches(resource, access.resource())
                  && matches(apiGroup, access.group());
          case PathAccess access -> matchesPath(access.path());
        };
  }

  boolean matchesNamespace(String requestedNamespace) {
    return matches(namespace, requestedNamespace);
  }

  private static boolean matches(String pattern, String text) {
    return pattern.equals(ALL) || pattern.equals(text);
  }

  private boolean matchesPath(String requested) {
    return matches(path, requested)
        || (path.endsWith(ALL) && requested.startsWith(path.replaceAll("\\*+$", "")));
  }

  List<String> verbs() {
    return readOnly ? List.of("get", "list", "watch") : List.of(ALL);
  }
}
