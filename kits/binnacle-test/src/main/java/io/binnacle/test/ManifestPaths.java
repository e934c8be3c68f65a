package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/// Finds manifests on the class path or in the working directory, and has the server read them.
final class ManifestPaths {
  private ManifestPaths() {}

  static List<Manifest> read(List<String> paths, ClassLoader classPath) {
    List<Manifest> manifests = new ArrayList<>();
    for (String path : paths) {
      try {
        manifests.addAll(read(path, classPath));
      } catch (IOException | URISyntaxException e) {
        throw new ControlPlaneException("cannot read the manifests " + path + ": " + e, e);
      }
    }
    return manifests;
  }

  private static List<Manifest> read(String path, ClassLoader classPath)
      throws IOException, URISyntaxException {
    List<Manifest> found = new ArrayList<>();
    String name = path.startsWith("/") ? path.substring(1) : path;
    for (URL resource : Collections.list(classPath.getResources(name))) {
      found.addAll(
          resource.openConnection() instanceof JarURLConnection entry
              ? readEntry(entry)
              : readFiles(Path.of(resource.toURI())));
    }
    if (found.isEmpty() && Files.exists(Path.of(path))) {
      found.addAll(readFiles(Path.of(path)));
    }
    if (found.isEmpty()) {
      throw new ControlPlaneException(
          "no manifests at "
              + path
              + ", neither on the class path nor in "
              + Path.of("").toAbsolutePath());
    }
    return found;
  }

  private static List<Manifest> readFiles(Path path) {
    return ProviderLoader.provider().readManifests(path.toAbsolutePath().toString());
  }

  /// Reads a temporary copy, since kubectl cannot render a kustomization within a jar.
  private static List<Manifest> readEntry(JarURLConnection resource) throws IOException {
    resource.setUseCaches(false);
    Path temporary = Files.createTempDirectory("binnacle-manifests-");
    try (JarFile jar = resource.getJarFile()) {
      Path copy = temporary.resolve(resource.getEntryName()).normalize();
      for (JarEntry entry : Collections.list(jar.entries())) {
        Path file = temporary.resolve(entry.getName()).normalize();
        if (file.startsWith(copy) && file.startsWith(temporary) && !entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          try (InputStream content = jar.getInputStream(entry)) {
            Files.copy(content, file);
          }
        }
      }
      if (!Files.exists(copy)) {
        return List.of();
      }
      // Equal names let tests share a warm control plane.
      return readFiles(copy).stream()
          .map(
              file ->
                  new Manifest(
                      file.source().replace(temporary.toString(), jar.getName() + "!"),
                      file.text()))
          .toList();
    } finally {
      for (Path file : tree(temporary)) {
        Files.delete(file);
      }
    }
  }

  /// Returns a directory after all that it contains.
  private static List<Path> tree(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.sorted(Comparator.reverseOrder()).toList();
    }
  }
}
