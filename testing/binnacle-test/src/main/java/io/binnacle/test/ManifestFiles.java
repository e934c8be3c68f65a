package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/// Reads manifests from the class path or the working directory. In a folder, reads the files that
/// end with `.yaml`, `.yml` or `.json` in the order of their names, but not its subfolders.
final class ManifestFiles {
  private ManifestFiles() {}

  static List<Manifest> read(List<String> paths, ClassLoader classPath) {
    List<Manifest> manifests = new ArrayList<>();
    for (String path : paths) {
      List<Manifest> found = new ArrayList<>();
      try {
        String name = path.startsWith("/") ? path.substring(1) : path;
        for (URL resource : Collections.list(classPath.getResources(name))) {
          readResource(resource, found);
        }
        Path file = Path.of(path);
        if (found.isEmpty() && Files.exists(file)) {
          readFile(file, found);
        }
      } catch (IOException | URISyntaxException e) {
        throw new ControlPlaneException("cannot read the manifests " + path + ": " + e, e);
      }
      if (found.isEmpty()) {
        throw new ControlPlaneException(
            "no manifests at "
                + path
                + ", neither on the class path nor in "
                + Path.of("").toAbsolutePath());
      }
      manifests.addAll(found);
    }
    return manifests;
  }

  private static void readResource(URL resource, List<Manifest> found)
      throws IOException, URISyntaxException {
    URLConnection connection = resource.openConnection();
    if (connection instanceof JarURLConnection jarConnection) {
      jarConnection.setUseCaches(false);
      try (JarFile jar = jarConnection.getJarFile()) {
        readEntries(jar, jarConnection.getEntryName(), found);
      }
    } else {
      readFile(Path.of(resource.toURI()), found);
    }
  }

  private static void readEntries(JarFile jar, String name, List<Manifest> found)
      throws IOException {
    String folder = name.endsWith("/") ? name : name + "/";
    List<? extends ZipEntry> entries =
        jar.stream()
            .filter(entry -> !entry.isDirectory())
            .filter(entry -> entry.getName().equals(name) || isIn(folder, entry.getName()))
            .sorted((a, b) -> a.getName().compareTo(b.getName()))
            .toList();
    for (ZipEntry entry : entries) {
      try (InputStream in = jar.getInputStream(entry)) {
        found.add(
            new Manifest(entry.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8)));
      }
    }
  }

  private static boolean isIn(String folder, String name) {
    return name.startsWith(folder) && name.indexOf('/', folder.length()) < 0 && isManifest(name);
  }

  private static void readFile(Path file, List<Manifest> found) throws IOException {
    if (Files.isDirectory(file)) {
      try (Stream<Path> entries = Files.list(file)) {
        for (Path entry : entries.filter(entry -> isManifest(entry.toString())).sorted().toList()) {
          found.add(new Manifest(entry.toString(), Files.readString(entry)));
        }
      }
    } else {
      found.add(new Manifest(file.toString(), Files.readString(file)));
    }
  }

  private static boolean isManifest(String name) {
    return name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".json");
  }
}
