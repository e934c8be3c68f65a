import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.io.File;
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

/// Writes the list of the libraries in the jar, with the texts of their licenses and notices. The
/// libraries are on the class path. Fails for a library whose license has no text.
final class LicenseList {
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(META-INF/.*|[^/]*)(licen[cs]e|notice)[^/]*(?<!\\.class)");

  private static final String INTRODUCTION =
      """
      Libraries in binnacle.jar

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

  private final Path folder;

  /// The number of each text, since most libraries share theirs with others.
  private final Map<String, Integer> numbers = new LinkedHashMap<>();

  private LicenseList(Path folder) {
    this.folder = folder;
  }

  /// @param arguments the bill of materials; the folder with texts; the file to write
  public static void main(String[] arguments) throws Exception {
    ObjectValue bill = (ObjectValue) JsonReader.read(Files.readAllBytes(Path.of(arguments[0])));
    List<Library> libraries =
        bill.items("components").stream()
            .map(component -> Library.of((ObjectValue) component))
            .filter(library -> !library.group().equals("io.binnacle"))
            .sorted(Comparator.comparing(Library::coordinates))
            .toList();
    Files.writeString(Path.of(arguments[2]), new LicenseList(Path.of(arguments[1])).of(libraries));
  }

  private String of(List<Library> libraries) throws IOException {
    StringBuilder list = new StringBuilder(INTRODUCTION);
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
    try (ZipFile jar = new ZipFile(jar(library))) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (LEGAL_FILE.matcher(entry.getName()).matches()) {
          texts.add(new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
          hasLicense |= entry.getName().startsWith("META-INF/LICENSE");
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

  private static String jar(Library library) {
    Path place = Path.of(library.group().replace('.', '/'), library.name(), library.version());
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> Path.of(entry).getParent().endsWith(place))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException(library.coordinates() + " is not on the class path"));
  }
}
