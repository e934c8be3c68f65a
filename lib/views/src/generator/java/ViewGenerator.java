import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Writes the sources of the views: of each kind with `metadata`, of the options that controllers
/// and admission plugins handle, and of all structs in those.
///
/// Arguments: the table of API facts, the output directory.
class ViewGenerator {
  private static final Set<String> OPTIONS =
      Set.of("DeleteOptions", "PodAttachOptions", "PodExecOptions", "PodPortForwardOptions");

  private final Map<String, Struct> structs;
  private final Path output;
  private final Set<String> written = new HashSet<>();

  ViewGenerator(Map<String, Struct> structs, Path output) {
    this.structs = structs;
    this.output = output;
  }

  public static void main(String[] arguments) throws IOException {
    var generator = new ViewGenerator(Struct.readAll(Path.of(arguments[0])), Path.of(arguments[1]));
    for (Struct struct : generator.structs.values()) {
      if (struct.apiVersion().isPresent() || OPTIONS.contains(struct.simpleName())) {
        generator.generate(struct);
      }
    }
  }

  private void generate(Struct struct) throws IOException {
    if (!written.add(struct.name())) {
      return;
    }
    Path directory = output.resolve(struct.packageName().replace('.', '/'));
    if (written.add(struct.packageName())) {
      Files.createDirectories(directory);
      write(
          directory.resolve("package-info.java"),
          """
          /// The generated views of one version of an API group.
          @org.jspecify.annotations.NullMarked
          package %s;
          """
              .formatted(struct.packageName()));
    }
    write(directory.resolve(struct.simpleName() + ".java"), new ViewSource(struct).text());
    for (Struct.Field field : struct.fields()) {
      if (field.struct().isPresent()) {
        generate(structs.get(field.struct().get()));
      }
    }
  }

  /// Keeps the time of an unchanged file, or Maven would compile every module again.
  private static void write(Path file, String text) throws IOException {
    if (!Files.exists(file) || !Files.readString(file).equals(text)) {
      Files.writeString(file, text);
    }
  }
}
