package io.binnacle.manifests;

import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.files.FileErrors;
import io.binnacle.files.TextFile;
import io.binnacle.manifests.ManifestProblem.Place;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds and reads the files of manifests.
///
/// @param standardInput what the path `-` stands for
/// @param kubectl the program that renders kustomizations
/// @param argument what messages call a path on the command line
/// @param isTrusted whether pipes and devices below a directory are read
/// @param isSkipped selects the files and directories to leave out
public record ManifestFiles(
    InputStream standardInput,
    String kubectl,
    String argument,
    boolean isTrusted,
    Predicate<Path> isSkipped) {

  private static final Pattern EXTENSION = Pattern.compile("(?i).*\\.(ya?ml|json)");

  /// As a path, a URL has lost its second slash.
  private static final Pattern URL = Pattern.compile("(?is)https?:/.*");

  public ManifestFiles(InputStream standardInput, String kubectl) {
    this(standardInput, kubectl, "--manifests", /* isTrusted= */ true, _ -> false);
  }

  /// Returns the objects of a file or a kustomization, or of the files below a directory in the
  /// order of their paths.
  ///
  /// @param problems receives what is wrong with the content
  /// @throws SpiException if the path cannot be read
  public List<ManifestObject> read(Path path, ManifestProblem.Handler problems)
      throws SpiException {
    if (path.toString().equals(StartupManifests.STANDARD_INPUT)) {
      return objects("standard input", standardInput::readAllBytes, problems);
    }
    if (URL.matcher(path.toString()).matches() && !Files.exists(path)) {
      throw new ManifestException(
          argument, "does not download files; run \"curl -fsSL URL -o FILE\" and specify the file");
    }
    Optional<Kustomization> kustomization = Kustomization.at(path);
    if (kustomization.isPresent()) {
      ManifestText rendered = kustomization.get().render(kubectl, problems);
      return ManifestReader.read(rendered.source(), rendered.text(), problems);
    }
    List<ManifestObject> objects = new ArrayList<>();
    for (Path file :
        Files.isDirectory(path) ? filesBelow(path, new HashSet<>(), problems) : List.of(path)) {
      objects.addAll(objects(file.toString(), () -> Files.readAllBytes(file), problems));
    }
    return objects;
  }

  /// See [ManifestText#readAll].
  List<ManifestText> readOneLevel(Path path, ManifestProblem.Handler problems) throws SpiException {
    Optional<Kustomization> kustomization = Kustomization.at(path);
    if (kustomization.isPresent()) {
      return List.of(kustomization.get().render(kubectl, problems));
    }
    List<ManifestText> texts = new ArrayList<>();
    for (Path file : Files.isDirectory(path) ? filesIn(path) : List.of(path)) {
      // The process is shared by many tests.
      if (isSpecialFile(file)) {
        throw new ManifestException(file.toString(), "is not a regular file");
      }
      texts.add(text(file));
    }
    return texts;
  }

  private List<Path> filesIn(Path directory) throws ManifestException {
    return entries(directory).stream()
        .filter(entry -> hasManifestExtension(entry) && !Files.isDirectory(entry))
        .toList();
  }

  /// Returns the entries of a directory of manifests in the order of their names.
  private List<Path> entries(Path directory) throws ManifestException {
    requirePlainFiles(directory);
    try (Stream<Path> listed = Files.list(directory)) {
      // Hidden entries are .git, editors' files, and the second copy in a mounted ConfigMap.
      return listed
          .filter(entry -> !String.valueOf(entry.getFileName()).startsWith("."))
          .filter(isSkipped.negate())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw unreadable(directory.toString(), e);
    }
  }

  /// Follows symlinks, and reads each directory once, however many of them lead to it.
  ///
  /// @param visited the real paths of the directories that have been read or are being read
  private List<Path> filesBelow(Path directory, Set<Path> visited, ManifestProblem.Handler problems)
      throws ManifestException {
    Path real = realPath(directory);
    if (!visited.add(real)) {
      return List.of();
    }
    List<Path> files = new ArrayList<>();
    for (Path entry : entries(directory)) {
      if (Files.isDirectory(entry) && real.startsWith(realPath(entry))) {
        problems.report(
            ManifestProblem.warning(
                entry, "skipped, because it links to a directory that contains it"));
      } else if (Files.isDirectory(entry)) {
        files.addAll(filesBelow(entry, visited, problems));
      } else if (!isTrusted && hasManifestExtension(entry) && isSpecialFile(entry)) {
        problems.report(
            ManifestProblem.warning(entry, "skipped, because it is not a regular file"));
      } else if (hasManifestExtension(entry)) {
        files.add(entry);
      } else if (Files.isSymbolicLink(entry) && !Files.exists(entry)) {
        problems.report(
            ManifestProblem.warning(
                entry, "skipped, because the target of this symlink does not exist"));
      }
    }
    return files;
  }

  /// A pipe or a device may never end.
  private static boolean isSpecialFile(Path file) {
    return Files.exists(file) && !Files.isRegularFile(file);
  }

  private static Path realPath(Path directory) throws ManifestException {
    try {
      return directory.toRealPath();
    } catch (IOException e) {
      throw unreadable(directory.toString(), e);
    }
  }

  static boolean hasManifestExtension(Path file) {
    return EXTENSION.matcher(String.valueOf(file.getFileName())).matches();
  }

  private void requirePlainFiles(Path directory) throws ManifestException {
    // It may be a base, or one of several overlays that exclude each other.
    if (Kustomization.at(directory).isPresent()) {
      throw new ManifestException(
          directory.toString(),
          "is a kustomization within a directory of manifests; specify each kustomization that"
              + " you want with its own "
              + argument);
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

  private static ManifestText text(Path file) throws SpiException {
    String name = file.toString();
    return new ManifestText(
        name, TextFile.decode(name, bytes(name, () -> Files.readAllBytes(file))));
  }

  private static List<ManifestObject> objects(
      String name, Content content, ManifestProblem.Handler problems) throws ManifestException {
    byte[] bytes = bytes(name, content);
    if (BackupHeader.startsBackup(bytes)) {
      problems.report(
          ManifestProblem.error(
              Place.of(name), "is a backup, not a manifest; restore it with \"binnacle restore\""));
      return List.of();
    }
    String text;
    try {
      text = TextFile.decode(name, bytes);
    } catch (SpiException notText) {
      // The message is "NAME:LINE: PROBLEM" or "NAME: PROBLEM".
      String[] parts = String.valueOf(notText.getMessage()).substring(name.length()).split(": ", 2);
      int line = parts[0].isEmpty() ? 0 : Integer.parseInt(parts[0].substring(1));
      problems.report(ManifestProblem.error(new Place(name, line, ""), parts[1]));
      return List.of();
    }
    return ManifestReader.read(name, text, problems);
  }

  private static byte[] bytes(String name, Content content) throws ManifestException {
    try {
      return content.read();
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  static ManifestException unreadable(String name, IOException failure) {
    return new ManifestException(name, "cannot read the manifests: " + FileErrors.reason(failure));
  }
}
