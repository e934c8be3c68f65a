package io.binnacle.manifests;

import io.binnacle.files.FileErrors;
import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds and reads the files of manifests.
///
/// @param standardInput what the path `-` stands for
/// @param kubectl the program that renders kustomizations
record ManifestFiles(InputStream standardInput, String kubectl) {
  private static final Pattern EXTENSION = Pattern.compile("(?i).*\\.(ya?ml|json)");

  /// As a path, a URL has lost its second slash.
  private static final Pattern URL = Pattern.compile("(?is)https?:/.*");

  /// Returns the objects of a file or a kustomization, or of the files below a directory in the
  /// order of their paths.
  List<ManifestObject> read(Path path, Consumer<String> warnings) throws SpiException {
    if (path.toString().equals(StartupManifests.STANDARD_INPUT)) {
      return parse("standard input", standardInput::readAllBytes);
    }
    if (URL.matcher(path.toString()).matches() && !Files.exists(path)) {
      throw new ManifestException(
          "--manifests",
          "does not download files; run \"curl -fsSL URL -o FILE\" and specify the file");
    }
    Optional<Kustomization> kustomization = Kustomization.at(path);
    if (kustomization.isPresent()) {
      return kustomization.get().render(kubectl, warnings);
    }
    List<ManifestObject> objects = new ArrayList<>();
    for (Path file : Files.isDirectory(path) ? filesBelow(path) : List.of(path)) {
      objects.addAll(parse(file.toString(), () -> Files.readAllBytes(file)));
    }
    return objects;
  }

  private static List<Path> filesBelow(Path directory) throws ManifestException {
    requirePlainFiles(directory);
    List<Path> entries;
    try (Stream<Path> listed = Files.list(directory)) {
      entries = listed.sorted().toList();
    } catch (IOException e) {
      throw unreadable(directory.toString(), e);
    }
    List<Path> files = new ArrayList<>();
    for (Path entry : entries) {
      String name = String.valueOf(entry.getFileName());
      // Hidden entries are .git, editors' files, and the second copy in a mounted ConfigMap.
      if (name.startsWith(".")) {
        continue;
      }
      if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        files.addAll(filesBelow(entry));
      } else if (hasManifestExtension(entry)) {
        files.add(entry);
      }
    }
    return files;
  }

  static boolean hasManifestExtension(Path file) {
    return EXTENSION.matcher(String.valueOf(file.getFileName())).matches();
  }

  private static void requirePlainFiles(Path directory) throws ManifestException {
    // It may be a base, or one of several overlays that exclude each other.
    if (Kustomization.at(directory).isPresent()) {
      throw new ManifestException(
          directory.toString(),
          "is a kustomization within a directory of manifests; specify each kustomization that"
              + " you want with its own --manifests");
    }
    if (Files.isRegularFile(directory.resolve("Chart.yaml"))) {
      throw new ManifestException(
          directory.toString(), "is a Helm chart; " + ManifestReader.RENDER_WITH_HELM);
    }
  }

  @FunctionalInterface
  private interface Content {
    byte[] read() throws IOException;
  }

  private static List<ManifestObject> parse(String name, Content content) throws SpiException {
    try {
      return ManifestReader.read(name, TextFile.decode(name, content.read()));
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  static ManifestException unreadable(String name, IOException failure) {
    return new ManifestException(name, "cannot read the manifests: " + FileErrors.reason(failure));
  }
}
