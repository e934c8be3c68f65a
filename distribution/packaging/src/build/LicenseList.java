import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Writes the list of the libraries in a jar, with the texts of their licenses and notices. Fails
/// for a library whose license has no text.
final class LicenseList {
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(META-INF/.*|[^/]*)(licen[cs]e|notice)[^/]*(?<!\\.class)");

  /// Where a jar, or a WebJar, has its own license instead of that of a bundled library.
  private static final Pattern OWN_LICENSE =
      Pattern.compile("META-INF/(resources/webjars/[^/]+/[^/]+/)?LICENSE");

  private static final String INTRODUCTION =
      """
      Libraries in %s

      The source of each is in Maven Central under its name. Where a library has several
      licenses, it offers a choice. The numbers are those of the texts below the list.

      """;

  /// @param licenses SPDX identifiers, or names where there is none
  private record Library(String group, String name, String version, List<String> licenses) {
    static Library of(ObjectValue component) {
      return new Library(
          component.text("group").orElseThrow(),
          component.text("name").orElseThrow(),
          component.text("version").orElseThrow(),
          component.items("licenses").stream().map(item -> license((ObjectValue) item)).toList());
    }

    private static String license(ObjectValue choice) {
      return choice
          .text("license", "id")
          .or(() -> choice.text("license", "name"))
          .or(() -> choice.text("expression"))
          .orElseThrow();
    }

    String coordinates() {
      return group + ":" + name + ":" + version;
    }
  }

  private final Path repository;
  private final Path folder;

  /// The number of each text, since most libraries share theirs with others.
  private final Map<String, Integer> numbers = new LinkedHashMap<>();

  private LicenseList(Path repository, Path folder) {
    this.repository = repository;
    this.folder = folder;
  }

  /// @param arguments the local Maven repository; the folder with texts; then for each `NAME.jar`
  ///   its bill of materials `NAME.cdx.json` and the file to write
  public static void main(String[] arguments) throws Exception {
    for (int i = 2; i < arguments.length; i += 2) {
      new LicenseList(Path.of(arguments[0]), Path.of(arguments[1]))
          .write(Path.of(arguments[i]), Path.of(arguments[i + 1]));
    }
  }

  private void write(Path billFile, Path output) throws Exception {
    ObjectValue bill = (ObjectValue) JsonReader.read(Files.readAllBytes(billFile));
    List<Library> libraries =
        bill.items("components").stream()
            .map(component -> Library.of((ObjectValue) component))
            .filter(library -> !library.group().equals("io.binnacle"))
            .sorted(Comparator.comparing(Library::coordinates))
            .toList();
    String jar = billFile.getFileName().toString().replace(".cdx.json", ".jar");
    Files.writeString(output, of(jar, libraries));
  }

  private String of(String jar, List<Library> libraries) throws IOException {
    StringBuilder list = new StringBuilder(INTRODUCTION.formatted(jar));
    for (Library library : libraries) {
      List<Integer> references =
          texts(library).stream().map(this::number).distinct().sorted().toList();
      String licenses = String.join(", ", library.licenses());
      list.append("%s\n    %s %s\n".formatted(library.coordinates(), licenses, references));
    }
    numbers.forEach(
        (text, number) -> list.append("\n%s [%d]\n\n%s\n".formatted("=".repeat(72), number, text)));
    return list.toString();
  }

  private int number(String text) {
    return numbers.computeIfAbsent(text.replace("\r\n", "\n").strip(), _ -> numbers.size() + 1);
  }

  /// Returns the legal files in the library's jar, and the folder's texts for its group and for its
  /// licenses.
  private List<String> texts(Library library) throws IOException {
    List<String> texts = new ArrayList<>();
    for (String name :
        Stream.concat(Stream.of(library.group()), library.licenses().stream()).toList()) {
      Path file = folder.resolve(name + ".txt");
      if (Files.isRegularFile(file)) {
        texts.add(Files.readString(file));
      }
    }
    boolean hasLicense = !texts.isEmpty();
    try (ZipFile jar = new ZipFile(jar(library).toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (LEGAL_FILE.matcher(entry.getName()).matches()) {
          texts.add(new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
          hasLicense |= OWN_LICENSE.matcher(entry.getName()).lookingAt();
        }
      }
    }
    if (!hasLicense) {
      throw new IllegalStateException(
          "%s comes without the text of its license %s; put it into %s"
              .formatted(
                  library.coordinates(),
                  library.licenses(),
                  folder.resolve(library.group() + ".txt")));
    }
    return texts;
  }

  private Path jar(Library library) {
    return repository.resolve(
        Path.of(
            library.group().replace('.', '/'),
            library.name(),
            library.version(),
            library.name() + "-" + library.version() + ".jar"));
  }
}
