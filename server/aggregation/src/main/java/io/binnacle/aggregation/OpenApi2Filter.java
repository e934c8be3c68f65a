package io.binnacle.aggregation;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reduces a server's OpenAPI 2 document to one API: to its paths, and the definitions and
/// parameters that they refer to. Pure.
final class OpenApi2Filter {
  private static final List<String> SECTIONS = List.of("definitions", "parameters");

  private OpenApi2Filter() {}

  static ObjectValue of(ObjectValue document, RemoteApiService apiService) {
    ObjectValue.Builder paths = ObjectValue.builder();
    ObjectValue documentPaths = document.object("paths").orElse(ObjectValue.empty());
    Deque<Value> pending = new ArrayDeque<>();
    for (String path : documentPaths.names()) {
      if (path.startsWith(apiService.path() + "/")) {
        Value operations = documentPaths.get(path).orElseThrow();
        paths.put(path, operations);
        pending.add(operations);
      }
    }
    Map<String, Map<String, Value>> used = new TreeMap<>();
    SECTIONS.forEach(section -> used.put(section, new TreeMap<>()));
    while (!pending.isEmpty()) {
      switch (pending.remove()) {
        case ObjectValue object -> {
          object.text("$ref").ifPresent(reference -> follow(reference, document, used, pending));
          for (int i = 0; i < object.size(); i++) {
            pending.add(object.valueAt(i));
          }
        }
        case ListValue list -> list.forEach(pending::add);
        default -> {}
      }
    }
    ObjectValue.Builder part = ObjectValue.builder().put("paths", paths.build());
    document.object("info").ifPresent(info -> part.put("info", info));
    used.forEach((section, members) -> part.put(section, ObjectValue.of(members)));
    return part.build();
  }

  private static void follow(
      String reference,
      ObjectValue document,
      Map<String, Map<String, Value>> used,
      Deque<Value> pending) {
    used.forEach(
        (section, members) -> {
          String prefix = "#/" + section + "/";
          if (reference.startsWith(prefix)) {
            String name = reference.substring(prefix.length());
            document
                .at(section, name)
                .filter(member -> members.putIfAbsent(name, member) == null)
                .ifPresent(pending::add);
          }
        });
  }
}
