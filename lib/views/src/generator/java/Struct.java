import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A struct in the table of API facts.
///
/// @param name such as `io.k8s.api.core.v1.Pod`
record Struct(String name, List<String> facts, List<Field> fields) {
  /// @param type in the table's notation
  record Field(String name, String type, List<String> facts) {
    /// Returns the name of the struct that the field has, alone or in a list or map.
    Optional<String> struct() {
      int start = type.indexOf('=');
      return start < 0 ? Optional.empty() : Optional.of(type.substring(start + 1));
    }

    /// Returns the minor number of the last Kubernetes version that has the field in this form.
    int lastVersion() {
      return facts.stream()
          .filter(fact -> fact.startsWith("until="))
          .mapToInt(fact -> Integer.parseInt(fact.substring(fact.indexOf('.') + 1)))
          .findFirst()
          .orElse(Integer.MAX_VALUE);
    }

    boolean isPointer() {
      return facts.contains("p") || facts.contains("n");
    }

    /// Whether Go writes the field even if it is zero or unset.
    boolean isAlwaysWritten() {
      return facts.contains("a") || facts.contains("n");
    }
  }

  /// Reads the structs and fields of all Kubernetes versions. Where versions differ, the newest
  /// counts. Alpha and beta types and their fields are left out, because a view is never removed.
  static Map<String, Struct> readAll(Path table) throws IOException {
    Map<String, Struct> structs = new LinkedHashMap<>();
    List<Field> fields = new ArrayList<>();
    for (String line : Files.readAllLines(table)) {
      List<String> words = List.of(line.split("\\s", -1));
      if (line.startsWith("T ")) {
        Struct earlier = structs.get(words.get(1));
        fields = earlier == null ? new ArrayList<>() : earlier.fields();
        structs.put(words.get(1), new Struct(words.get(1), words.subList(2, words.size()), fields));
      } else if (!line.startsWith("#") && !isPrerelease(words.get(1))) {
        add(new Field(words.get(0), words.get(1), words.subList(3, words.size())), fields);
      }
    }
    structs.keySet().removeIf(Struct::isPrerelease);
    return structs;
  }

  private static boolean isPrerelease(String type) {
    return type.matches(".*\\.v\\d+(alpha|beta)\\d+\\..*");
  }

  private static void add(Field field, List<Field> fields) {
    int known = fields.stream().map(Field::name).toList().indexOf(field.name());
    if (known < 0) {
      fields.add(field);
      return;
    }
    Field other = fields.get(known);
    // Plugins are compiled against the first type, so it stays if Kubernetes renames a struct.
    boolean isNewer = field.lastVersion() >= other.lastVersion();
    if (isNewer == field.type().equals(other.type())) {
      fields.set(known, field);
    }
  }

  /// Returns the class of a struct's view: `io.binnacle.views.core.v1.Pod`.
  static String className(String structName) {
    List<String> parts = List.of(structName.split("\\.", -1));
    return "io.binnacle.views." + String.join(".", parts.subList(parts.size() - 3, parts.size()));
  }

  String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  String packageName() {
    String className = className(name);
    return className.substring(0, className.lastIndexOf('.'));
  }

  /// Returns the API version of a kind whose objects have `metadata`; empty for other structs.
  Optional<String> apiVersion() {
    boolean isObject = fields.stream().anyMatch(field -> field.type().endsWith(".ObjectMeta"));
    return isObject ? fact("av=") : Optional.empty();
  }

  Optional<String> resource() {
    return fact("re=");
  }

  private Optional<String> fact(String prefix) {
    return facts.stream()
        .filter(fact -> fact.startsWith(prefix))
        .map(fact -> fact.substring(prefix.length()))
        .findFirst();
  }
}
