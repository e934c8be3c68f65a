import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Packs what `binnacle kit` needs besides the jar: a Maven repository below `maven/`, and the
/// examples below `examples/`. The jar cannot contain these, because the JUnit kit contains the
/// jar.
///
/// Usage: `java KitBuilder.java CHECKOUT VERSION FILE`, after the modules are packaged.
final class KitBuilder {
  private static final List<String> MODULES =
      List.of(
          "spi",
          "lib/apimachinery",
          "lib/embedded",
          "lib/mvcc",
          "lib/threads",
          "lib/views",
          "distribution/launcher",
          "kits/binnacle-test",
          "kits/engine-tck",
          "kits/plugin-test",
          "kits/spi-tck");

  /// Too large for a project's version control. Without it, tests use the installed `binnacle`.
  private static final String SERVER_IN_TEST_KIT = "io/binnacle/test/binnacle.jar";

  /// What trying an example in the checkout leaves behind. Data directories have keys.
  private static final Set<String> LEFTOVERS =
      Set.of("target", "plugins", "binnacle-data", "binnacle.jar", "third_party", "operator");

  /// Makes the build reproducible.
  private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private KitBuilder() {}

  static void main(String[] arguments) throws IOException {
    Path root = Path.of(arguments[0]);
    String version = arguments[1];
    SortedMap<String, byte[]> kits = new TreeMap<>();
    kits.put("maven/LICENSE", Files.readAllBytes(root.resolve("LICENSE")));
    // Many Java projects ignore all jars.
    kits.put("maven/.gitignore", "!*.jar\n".getBytes(StandardCharsets.UTF_8));
    kits.put(prefix("binnacle", version) + ".pom", Files.readAllBytes(root.resolve("pom.xml")));
    for (String module : MODULES) {
      addModule(root.resolve(module), version, kits);
    }
    files(root.resolve("examples"), LEFTOVERS)
        .forEach((name, content) -> kits.put("examples/" + name, content));
    Files.write(Path.of(arguments[2]), zip(kits));
  }

  private static String prefix(String artifact, String version) {
    return "maven/io/binnacle/%s/%s/%1$s-%2$s".formatted(artifact, version);
  }

  private static void addModule(Path module, String version, Map<String, byte[]> kits)
      throws IOException {
    String artifact = module.getFileName().toString();
    String prefix = prefix(artifact, version);
    kits.put(prefix + ".pom", Files.readAllBytes(module.resolve("pom.xml")));
    SortedMap<String, byte[]> classes = new TreeMap<>();
    Path built = module.resolve("target").resolve(artifact + "-" + version + ".jar");
    try (ZipFile jar = new ZipFile(built.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (!entry.getName().equals(SERVER_IN_TEST_KIT)) {
          classes.put(entry.getName(), jar.getInputStream(entry).readAllBytes());
        }
      }
    }
    kits.put(prefix + ".jar", zip(classes));
    SortedMap<String, byte[]> sources = files(module.resolve("src/main/java"), Set.of());
    Path generated = module.resolve("target/generated-sources").resolve(artifact);
    if (Files.isDirectory(generated)) {
      sources.putAll(files(generated, Set.of()));
    }
    kits.put(prefix + "-sources.jar", zip(sources));
  }

  /// @param skipped names of files and directories
  private static SortedMap<String, byte[]> files(Path directory, Set<String> skipped)
      throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        List<String> names =
            StreamSupport.stream(directory.relativize(file).spliterator(), false)
                .map(Path::toString)
                .toList();
        if (Collections.disjoint(names, skipped)) {
          files.put(String.join("/", names), Files.readAllBytes(file));
        }
      }
    }
    return files;
  }

  private static byte[] zip(SortedMap<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(TIME);
        zip.putNextEntry(entry);
        zip.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }
}
