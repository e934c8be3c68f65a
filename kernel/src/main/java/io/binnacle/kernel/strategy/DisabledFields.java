package io.binnacle.kernel.strategy;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Drops the fields of features whose feature gate is off, as upstream's `dropDisabledFields` does.
/// An update keeps them if the stored object already has a field of the same feature. `gated.txt`
/// lists the fields; its first lines describe the format. Thread-safe.
public final class DisabledFields {
  /// The path of the pod specification in each kind that has one.
  private static final Map<String, String> POD_SPECS =
      Map.of(
          "pods", "spec",
          "podtemplates", "template.spec",
          "replicationcontrollers", "spec.template.spec",
          "daemonsets.apps", "spec.template.spec",
          "deployments.apps", "spec.template.spec",
          "replicasets.apps", "spec.template.spec",
          "statefulsets.apps", "spec.template.spec",
          "jobs.batch", "spec.template.spec",
          "cronjobs.batch", "spec.jobTemplate.spec.template.spec");

  private static final Map<String, List<Feature>> FEATURES = read();

  private DisabledFields() {}

  /// A feature that is off.
  ///
  /// @param paths the path of each of its fields, with the steps `*` and `name?` of `gated.txt`
  private record Feature(List<List<String>> paths) {
    boolean uses(ObjectValue object) {
      return paths.stream().anyMatch(path -> has(object, path));
    }

    ObjectValue drop(ObjectValue object) {
      Value result = object;
      for (List<String> path : paths) {
        result = without(result, path);
      }
      return (ObjectValue) result;
    }
  }

  /// Returns the object without the fields of disabled features.
  ///
  /// @param resource `resource.group`
  /// @param old the stored object; empty on creation
  public static ObjectValue drop(String resource, ObjectValue object, Optional<ObjectValue> old) {
    ObjectValue result = object;
    for (Feature feature : FEATURES.getOrDefault(resource, List.of())) {
      if (feature.uses(result) && old.filter(feature::uses).isEmpty()) {
        result = feature.drop(result);
      }
    }
    return result;
  }

  private static boolean has(Value value, List<String> path) {
    if (path.isEmpty()) {
      return true;
    }
    List<String> rest = path.subList(1, path.size());
    if (path.getFirst().equals("*")) {
      return children(value).stream().anyMatch(part -> has(part, rest));
    }
    String name = name(path.getFirst());
    return value instanceof ObjectValue object
        && object.has(name)
        && has(object.get(name).orElse(NullValue.NULL), rest);
  }

  private static List<Value> children(Value value) {
    return switch (value) {
      case ListValue list -> list.items();
      case ObjectValue object -> {
        List<Value> members = new ArrayList<>(object.size());
        for (int i = 0; i < object.size(); i++) {
          members.add(object.valueAt(i));
        }
        yield members;
      }
      default -> List.of();
    };
  }

  private static Value without(Value value, List<String> path) {
    if (!has(value, path)) {
      return value;
    }
    List<String> rest = path.subList(1, path.size());
    if (path.getFirst().equals("*")) {
      return value instanceof ListValue list
          ? new ListValue(list.stream().map(item -> without(item, rest)).toList())
          : withoutInMembers((ObjectValue) value, rest);
    }
    ObjectValue object = (ObjectValue) value;
    String name = name(path.getFirst());
    if (rest.isEmpty()) {
      return object.without(name);
    }
    Value inner = without(object.get(name).orElse(NullValue.NULL), rest);
    boolean becomesEmpty = path.getFirst().endsWith("?") && inner.equals(ObjectValue.empty());
    return becomesEmpty ? object.without(name) : object.with(name, inner);
  }

  private static ObjectValue withoutInMembers(ObjectValue object, List<String> rest) {
    ObjectValue.Builder members = ObjectValue.builder(object.size());
    for (int i = 0; i < object.size(); i++) {
      members.append(object.nameAt(i), without(object.valueAt(i), rest));
    }
    return members.build();
  }

  private static String name(String step) {
    return step.endsWith("?") ? step.substring(0, step.length() - 1) : step;
  }

  private static Map<String, List<Feature>> read() {
    Map<String, List<Feature>> table = new HashMap<>();
    readResource()
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" ", -1))
        .forEach(
            words -> {
              List<String> paths = Arrays.asList(words).subList(2, words.length);
              Map<String, String> roots = words[1].equals("POD") ? POD_SPECS : Map.of(words[1], "");
              roots.forEach(
                  (resource, root) ->
                      table
                          .computeIfAbsent(resource, _ -> new ArrayList<>())
                          .add(new Feature(paths.stream().map(p -> steps(root, p)).toList())));
            });
    return table;
  }

  private static List<String> steps(String root, String path) {
    return List.of((root.isEmpty() ? path : root + "." + path).split("\\.", -1));
  }

  private static String readResource() {
    try (InputStream stream = DisabledFields.class.getResourceAsStream("gated.txt")) {
      if (stream == null) {
        throw new IllegalStateException("the jar lacks gated.txt");
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
