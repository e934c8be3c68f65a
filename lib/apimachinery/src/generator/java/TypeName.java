import java.util.Locale;

/// The parts of a type's name from which the Java client names its classes.
///
/// @param group such as `Apps`
/// @param version such as `V1`; empty for a type without one
record TypeName(String group, String version, String name) {
  /// Parses a name such as `io.k8s.api.apps.v1.Deployment`.
  static TypeName parse(String openApiName) {
    String[] parts = openApiName.split("\\.", -1);
    String name = parts[parts.length - 1];
    String parent = capitalize(parts[parts.length - 2]);
    return parent.matches("V\\d.*")
        ? new TypeName(capitalize(parts[parts.length - 3]), parent, name)
        : new TypeName(parent, "", name);
  }

  private static String capitalize(String word) {
    return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }

  /// Returns the class that has the type's protobuf message, if the client has one.
  String protoClass() {
    return switch (group) {
      case "Core" -> version;
      case "Meta" -> group;
      case "Intstr" -> "IntStr";
      default -> version + group;
    };
  }
}
