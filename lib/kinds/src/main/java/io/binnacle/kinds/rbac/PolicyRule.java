package io.binnacle.kinds.rbac;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// A rule of an RBAC role. Immutable.
///
/// @param groups the `apiGroups`
/// @param names the `resourceNames`; empty for all
/// @param paths the `nonResourceURLs`; a `*` at the end matches any continuation
public record PolicyRule(
    List<String> verbs,
    List<String> groups,
    List<String> resources,
    List<String> names,
    List<String> paths) {
  private static final String ALL = "*";

  /// Rules that allow every request.
  public static final List<PolicyRule> EVERYTHING =
      List.of(
          new PolicyRule(List.of(ALL), List.of(ALL), List.of(ALL), List.of(), List.of()),
          new PolicyRule(List.of(ALL), List.of(), List.of(), List.of(), List.of(ALL)));

  public PolicyRule {
    verbs = List.copyOf(verbs);
    groups = List.copyOf(groups);
    resources = List.copyOf(resources);
    names = List.copyOf(names);
    paths = List.copyOf(paths);
  }

  /// The rules of a role.
  public static List<PolicyRule> of(ObjectValue role) {
    return role.objects("rules").stream()
        .map(
            rule ->
                new PolicyRule(
                    rule.texts("verbs"),
                    rule.texts("apiGroups"),
                    rule.texts("resources"),
                    rule.texts("resourceNames"),
                    rule.texts("nonResourceURLs")))
        .toList();
  }

  /// Whether this rule allows a request.
  public boolean allows(AccessRequest request) {
    return switch (request) {
      case PathAccess path -> includes(verbs, path.verb()) && allowsPath(path.path());
      case ResourceAccess access ->
          includes(verbs, access.verb())
              && includes(groups, access.group())
              && allowsResource(access.resource(), access.subresource())
              && (names.isEmpty() || names.contains(access.name()));
    };
  }

  private boolean allowsResource(String resource, String subresource) {
    return subresource.isEmpty()
        ? includes(resources, resource)
        : includes(resources, resource + "/" + subresource)
            || resources.contains("*/" + subresource);
  }

  static boolean includes(Collection<String> held, String wanted) {
    return held.contains(ALL) || held.contains(wanted);
  }

  boolean allowsPath(String path) {
    return paths.stream().anyMatch(pattern -> matchesPath(pattern, path));
  }

  /// As in Kubernetes, several stars at the end of a pattern are the same as one.
  private static boolean matchesPath(String pattern, String path) {
    int end = pattern.length();
    while (end > 0 && pattern.charAt(end - 1) == '*') {
      end--;
    }
    return end == pattern.length() ? path.equals(pattern) : path.regionMatches(0, pattern, 0, end);
  }

  /// A list of strings as Go formats it with `%q`.
  public static String quoted(List<String> values) {
    return values.stream().map(FieldError::quote).collect(Collectors.joining(" ", "[", "]"));
  }
}
