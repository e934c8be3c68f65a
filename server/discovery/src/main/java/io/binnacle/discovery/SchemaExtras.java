package io.binnacle.discovery;

import io.binnacle.apimachinery.builtin.BuiltInEnums;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Facts about the built-in types that only OpenAPI shows, such as unions. Read from `extras.txt`,
/// whose first lines describe its format. Immutable.
final class SchemaExtras {
  private static final Set<String> CORE_KINDS =
      Set.of("Status", "APIGroup", "APIGroupList", "APIResourceList", "APIVersions");
  private static final Set<String> OF_EVERY_GROUP = Set.of("DeleteOptions", "WatchEvent");

  private final Map<String, List<ObjectValue>> unions = new HashMap<>();
  private final Map<String, String> descriptions = new HashMap<>();
  private final Map<String, Map.Entry<String, String>> extensions = new HashMap<>();
  private final Map<String, List<String>> enums;
  private final SortedSet<GroupVersionKind> groupVersions =
      new TreeSet<>(
          Comparator.comparing(GroupVersionKind::group).thenComparing(GroupVersionKind::version));
  private final Set<String> serverGroups = new HashSet<>();

  private SchemaExtras(KubernetesVersion version) {
    this.enums = new HashMap<>(BuiltInEnums.of(version));
  }

  static SchemaExtras load(KubernetesVersion version) {
    SchemaExtras extras = new SchemaExtras(version);
    JarResource.text(SchemaExtras.class, "extras.txt")
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .filter(line -> VersionRange.includes(line, version))
        .map(VersionRange::without)
        .forEach(extras::read);
    return extras;
  }

  private void read(String line) {
    String[] parts = line.split(" ", -1);
    String name = "io.k8s." + parts[1];
    List<String> values = List.of(parts).subList(2, parts.length);
    String rest = String.join(" ", values);
    switch (parts[0]) {
      case "union" -> unions.computeIfAbsent(name, type -> new ArrayList<>()).add(union(values));
      case "open" -> enums.remove(name);
      case "description" -> descriptions.put(name, rest);
      case "extension" -> extensions.put(name, Map.entry(values.get(0), values.get(1)));
      case "versions" -> addVersions(parts[1], values);
      case "server-versions" -> {
        addVersions(parts[1], values);
        serverGroups.add(parts[1]);
      }
      default -> throw new IllegalArgumentException("extras.txt has an invalid line: " + line);
    }
  }

  private void addVersions(String group, List<String> versions) {
    for (String version : versions) {
      groupVersions.add(new GroupVersionKind(group.equals("core") ? "" : group, version, ""));
    }
  }

  /// Returns all group versions that Kubernetes has types for, sorted, with an empty kind.
  List<GroupVersionKind> groupVersions() {
    return List.copyOf(groupVersions);
  }

  /// Returns those of [#groupVersions] that client-go has.
  List<GroupVersionKind> clientGroupVersions() {
    return groupVersions.stream().filter(each -> !serverGroups.contains(each.group())).toList();
  }

  /// Parses a union: a discriminator or `-`, then its fields, each with the value that the
  /// discriminator has for it.
  private static ObjectValue union(List<String> words) {
    ObjectValue.Builder union = ObjectValue.builder();
    if (!words.getFirst().equals("-")) {
      union.put("discriminator", words.getFirst());
    }
    Map<String, String> fields = new TreeMap<>();
    for (String word : words.subList(1, words.size())) {
      String[] pair = word.split("=", 2);
      fields.put(pair[0], pair[1]);
    }
    ObjectValue.Builder names = ObjectValue.builder();
    fields.forEach(names::put);
    return union.put("fields-to-discriminateBy", names.build()).build();
  }

  /// Returns the unions of a type for `x-kubernetes-unions`; empty if it has none.
  Optional<Value> unions(String type) {
    return Optional.ofNullable(unions.get(type)).map(all -> new ListValue(new ArrayList<>(all)));
  }

  /// Returns the values of an enum field, or of its items; none for other fields.
  List<String> enumValues(String field) {
    return enums.getOrDefault(field, List.of());
  }

  /// Returns the description of a type or field that [SchemaDescriptions] lacks.
  Optional<String> description(String name) {
    return Optional.ofNullable(descriptions.get(name));
  }

  /// Returns the name and value of an extension that the field's schema does not imply.
  Optional<Map.Entry<String, String>> extension(String field) {
    return Optional.ofNullable(extensions.get(field));
  }

  /// Returns whether a type of apimachinery is a kind of the core group.
  boolean isCoreKind(String goName) {
    return CORE_KINDS.contains(goName);
  }

  /// Returns whether a type of apimachinery is a kind of every group.
  boolean isKindOfEveryGroup(String goName) {
    return OF_EVERY_GROUP.contains(goName);
  }

  /// Returns whether a type is that of the objects of a kind.
  ///
  /// @param type the name of the type's schema, e.g. `io.k8s.api.autoscaling.v1.Scale`
  boolean isSchemaOf(String type, GroupVersionKind kind) {
    String group = kind.group().replace(".k8s.io", "");
    String packageName = group.isEmpty() ? "core" : group;
    return type.equals("io.k8s.api." + packageName + "." + kind.version() + "." + kind.kind());
  }
}
