package io.binnacle.kernel.access;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A rule of an RBAC role, which can be compared with other rules. Immutable.
///
/// @param paths non-resource URLs; a `*` at the end matches any continuation
record PolicyRule(
    List<String> verbs,
    List<String> groups,
    List<String> resources,
    List<String> names,
    List<String> paths) {
  static final List<PolicyRule> EVERYTHING =
      List.of(
          new PolicyRule(List.of("*"), List.of("*"), List.of("*"), List.of(), List.of()),
          new PolicyRule(List.of("*"), List.of(), List.of(), List.of(), List.of("*")));

  PolicyRule {
    verbs = List.copyOf(verbs);
    groups = List.copyOf(groups);
    resources = List.copyOf(resources);
    names = List.copyOf(names);
    paths = List.copyOf(paths);
  }

  /// The rules of a role.
  static List<PolicyRule> of(ObjectValue role) {
    return role.items("rules").stream()
        .filter(ObjectValue.class::isInstance)
        .map(ObjectValue.class::cast)
        .map(
            rule ->
                new PolicyRule(
                    texts(rule, "verbs"),
                    texts(rule, "apiGroups"),
                    texts(rule, "resources"),
                    texts(rule, "resourceNames"),
                    texts(rule, "nonResourceURLs")))
        .toList();
  }

  private static List<String> texts(ObjectValue rule, String name) {
    return rule.get(name).filter(ListValue.class::isInstance).stream()
        .flatMap(list -> ((ListValue) list).stream())
        .flatMap(PolicyRule::text)
        .toList();
  }

  private static Stream<String> text(Value value) {
    return value instanceof TextValue text ? Stream.of(text.text()) : Stream.of();
  }

  /// Returns the permissions in `wanted` that none of the `held` rules covers, as atoms.
  static List<PolicyRule> uncovered(List<PolicyRule> held, List<PolicyRule> wanted) {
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
    return includesAll(verbs, atom.verbs)
        && includesAll(groups, atom.groups)
        && atom.resources.stream().allMatch(this::coversResource)
        && (names.isEmpty() || (!atom.names.isEmpty() && names.containsAll(atom.names)))
        && atom.paths.stream().allMatch(this::coversPath);
  }

  private static boolean includesAll(List<String> held, List<String> wanted) {
    return held.contains("*") || held.containsAll(wanted);
  }

  private boolean coversResource(String resource) {
    int slash = resource.indexOf('/');
    return resources.contains("*")
        || resources.contains(resource)
        || (slash >= 0 && resources.contains("*" + resource.substring(slash)));
  }

  private boolean coversPath(String path) {
    return paths.stream()
        .anyMatch(
            held ->
                held.equals(path)
                    || (held.endsWith("*")
                        && path.startsWith(held.replaceAll("(?<!\\*)\\*++$", ""))));
  }

  /// Lists atoms as upstream's error messages do: sorted, with the verbs on one resource in one
  /// line.
  static String describe(List<PolicyRule> atoms) {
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
  static String quoted(List<String> values) {
    return values.stream().map(FieldError::quote).collect(Collectors.joining(" ", "[", "]"));
  }
}
