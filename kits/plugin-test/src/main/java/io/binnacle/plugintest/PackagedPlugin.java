package io.binnacle.plugintest;

import io.binnacle.embedded.ControlPlaneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/// A plugin as administrators install it, which is tested with its own manifest and libraries.
record PackagedPlugin(String name, String version, List<Path> jars) implements PluginBuild {
  /// @param path a jar, or a directory of jars
  static PackagedPlugin of(Path path) {
    try {
      List<Path> jars = Files.isDirectory(path) ? jarsIn(path) : List.of(path);
      for (Path jar : jars) {
        Attributes manifest = manifestOf(jar);
        if (manifest.getValue(NAME) != null) {
          return new PackagedPlugin(
              manifest.getValue(NAME).strip(),
              Objects.toString(manifest.getValue(VERSION), "").strip(),
              jars);
        }
      }
    } catch (IOException e) {
      throw new ControlPlaneException("cannot read the plugin " + path + ": " + e, e);
    }
    throw new ControlPlaneException(path + " is not a plugin: no manifest has the entry " + NAME);
  }

  private static List<Path> jarsIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".jar")).toList();
    }
  }

  private static Attributes manifestOf(Path jar) throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      return Objects.requireNonNullElseGet(file.getManifest(), Manifest::new).getMainAttributes();
    }
  }

  @Override
  public void writeTo(Path directory) throws IOException {
    for (Path jar : jars) {
      Files.copy(jar, directory.resolve(jar.getFileName()));
    }
  }
}
