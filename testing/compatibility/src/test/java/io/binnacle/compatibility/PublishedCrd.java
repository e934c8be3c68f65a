package io.binnacle.compatibility;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// A CustomResourceDefinition as its project publishes it, and what a client expects of a server
/// that has it.
///
/// @param file where it is, perhaps with others
record PublishedCrd(Path file, Map<String, Object> definition) {

  static List<PublishedCrd> read(List<Path> files) throws Exception {
    List<PublishedCrd> definitions = new ArrayList<>();
    for (Path file : files) {
      Values.documents(Files.readString(file)).stream()
          .filter(document -> "CustomResourceDefinition".equals(document.get("kind")))
          .map(document -> new PublishedCrd(file, document))
          .forEach(definitions::add);
    }
    return definitions;
  }

  private Object at(String path) {
    return Values.at(definition, path).orElseThrow();
  }

  String kind() {
    return String.valueOf(at("spec.names.kind"));
  }

  /// The resource with its group, such as `certificates.cert-manager.io`.
  String resource() {
    return String.valueOf(at("metadata.name"));
  }

  String plural() {
    return String.valueOf(at("spec.names.plural"));
  }

  private Stream<Map<String, Object>> versions() {
    return Values.list(at("spec.versions")).stream().map(Values::map);
  }

  private Map<String, Object> stored() {
    return versions().filter(v -> Boolean.TRUE.equals(v.get("storage"))).findFirst().orElseThrow();
  }

  /// The group and version in which objects are stored.
  String apiVersion() {
    return at("spec.group") + "/" + stored().get("name");
  }

  /// Whether an object is of the defined kind, in a version that needs no conversion.
  boolean describes(Map<String, Object> object) {
    return kind().equals(object.get("kind")) && apiVersion().equals(object.get("apiVersion"));
  }

  /// What a table of the stored version has above its rows.
  String tableHeader() {
    List<Object> columns = Values.list(stored().get("additionalPrinterColumns"));
    if (columns.isEmpty()) {
      return "NAME AGE";
    }
    StringBuilder header = new StringBuilder("NAME");
    for (Object column : columns) {
      if (Values.map(column).getOrDefault("priority", 0).equals(0)) {
        header.append(' ').append(Values.map(column).get("name"));
      }
    }
    return header.toString().toUpperCase(Locale.ROOT);
  }

  /// What the schema of the stored version says of a field.
  String description(String field) {
    Map<String, Object> schema =
        Values.map(Values.map(stored().get("schema")).get("openAPIV3Schema"));
    for (String name : field.split("\\.", -1)) {
      Map<String, Object> object =
          schema.containsKey("items") ? Values.map(schema.get("items")) : schema;
      schema = Values.map(Values.map(object.get("properties")).get(name));
    }
    return String.valueOf(schema.get("description"));
  }
}
