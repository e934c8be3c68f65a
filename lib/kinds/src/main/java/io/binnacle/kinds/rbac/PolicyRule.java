package io.binnacle.kinds.rbac;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
      case PathAccess path -> includes(verbs, path.verb()) && coversPath(path.path());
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

  /// Returns the permissions in `wanted` that none of the `held` rules covers, as atoms.
  public static List<PolicyRule> uncovered(List<PolicyRule> held, List<PolicyRule> wanted) {
    return wanted.stream()
        .flatMap(rule -> rule.atoms().stream())
        .filter(atom -> held.stream().noneMatch(rule -> rule.covers(atom)))
        .toList();
  }

  /// Splits the rule into atoms: rules of one verb and one resource or path each.
  private List<PolicyRule> atoms() {
    List<PolicyRule> atoms = new ArrayList<>();
    for (String group : groups) {
      for (String resource : resources) {
        for (String verb : verbs) {
          if (names.isEmpty()) {
            atoms.add(onResource(verb, group, resource, List.of()));
          }
          names.forEach(name -> atoms.add(onResource(verb, group, resource, List.of(name))));
        }
      }
    }
    for (String path : paths) {
      for (String verb : verbs) {
        atoms.add(new PolicyRule(List.of(verb), List.of(), List.of(), List.of(), List.of(path)));
      }
    }
    return atoms;
  }

  private static PolicyRule onResource(
      String verb, String group, String resource, List<String> names) {
    return new PolicyRule(List.of(verb), List.of(group), List.of(resource), names, List.of());
  }

  /// Whether this rule grants the permission of an atom.
  private boolean covers(PolicyRule atom) {
    return atom.verbs.stream().allMatch(verb -> includes(verbs, verb))
        && atom.groups.stream().allMatch(group -> includes(groups, group))
        && atom.resources.stream().allMatch(this::coversResource)
        && (names.isEmpty() || (!atom.names.isEmpty() && names.containsAll(atom.names)))
        && atom.paths.stream().allMatch(this::coversPath);
  }

  private static boolean includes(List<String> held, String wanted) {
    return held.contains(ALL) || held.contains(wanted);
  }

  private boolean coversResource(String resource) {
    int slash = resource.indexOf('/');
    return includes(resources, resource)
        || (slash >= 0 && resources.contains(ALL + resource.substring(slash)));
  }

  private boolean coversPath(String path) {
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

  /// Lists atoms as upstream's error messages do: sorted, with the verbs on one resource in one
  /// line.
  public static String describe(List<PolicyRule> atoms) {
    Map<PolicyRule, List<String>> verbsOf = new LinkedHashMap<>();
    List<PolicyRule> compact = new ArrayList<>();
    for (PolicyRule atom : atoms) {
      if (atom.paths.isEmpty()) {
        verbsOf
            .computeIfAbsent(atom.withVerbs(List.of()), rule -> new ArrayList<>())
            .addAll(atom.verbs);
      } else {
        compact.add(atom);
      }
    }
    verbsOf.forEach((rule, verbs) -> compact.add(rule.withVerbs(verbs)));
    return compact.stream()
        .map(PolicyRule::description)
        .sorted()
        .distinct()
        .collect(Collectors.joining("\n"));
  }

  private PolicyRule withVerbs(List<String> newVerbs) {
    return new PolicyRule(newVerbs, groups, resources, names, paths);
  }

  private String description() {
    List<String> parts = new ArrayList<>();
    Map<String, List<String>> fields = new LinkedHashMap<>();
    fields.put("APIGroups", groups);
    fields.put("Resources", resources);
    fields.put("NonResourceURLs", paths);
    fields.put("ResourceNames", names);
    fields.put("Verbs", verbs);
    fields.forEach(
        (name, values) -> {
          if (!values.isEmpty()) {
            parts.add(name + ":" + quoted(values));
          }
        });
    return "{" + String.join(", ", parts) + "}";
  }

  /// A list of strings as Go formats it with `%q`.
  public static String quoted(List<String> values) {
    return values.stream().map(FieldError::quote).collect(Collectors.joining(" ", "[", "]"));
  }
}
