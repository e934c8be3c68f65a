package io.binnacle.plugintest;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.test.ControlPlane;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A plugin on the test's class path. Its manifest and service file are generated, and the rest of
/// the class path becomes its libraries.
record CompiledPlugin(Class<? extends Plugin> type, String name, String version)
    implements PluginBuild {
  private static final String SERVICE_FILE = "META-INF/services/" + Plugin.class.getName();

  /// Returns the first version, which is lower than those of releases. The name is only in the
  /// packaged jar, so it is taken from the configuration.
  static CompiledPlugin first(Class<? extends Plugin> type, String configuration) {
    return new CompiledPlugin(type, configuredName(configuration).orElse("under-test"), "0");
  }

  /// Returns the next major version of a plugin.
  static CompiledPlugin after(PluginBuild previous, Class<? extends Plugin> type) {
    String major = previous.version().replaceFirst("\\D*(\\d*).*", "0$1");
    return new CompiledPlugin(
        type, previous.name(), new BigInteger(major).add(BigInteger.ONE).toString());
  }

  private static Optional<String> configuredName(String configuration) {
    try {
      return YamlReader.parse(configuration).value() instanceof ObjectValue settings
          ? settings.object("plugins").flatMap(sections -> sections.names().stream().findFirst())
          : Optional.empty();
    } catch (MalformedException reportedByTheServer) {
      return Optional.empty();
    }
  }

  @Override
  public void writeTo(Path directory) throws IOException {
    Path jar = directory.resolve("plugin.jar");
    copyAsJar(locationOf(type), jar);
    try (FileSystem entries = FileSystems.newFileSystem(jar)) {
      Files.createDirectories(entries.getPath("META-INF/services"));
      Files.writeString(entries.getPath(SERVICE_FILE), type.getName());
      Files.writeString(
          entries.getPath(JarFile.MANIFEST_NAME),
          "%s: %s\n%s: %s\nBinnacle-Spi: %s\n"
              .formatted(NAME, name, VERSION, version, SpiVersion.CURRENT));
    }
    List<Path> libraries = libraries();
    for (int i = 0; i < libraries.size(); i++) {
      // The server searches them in the order of their names.
      copyAsJar(
          libraries.get(i), directory.resolve(String.format(Locale.ROOT, "library-%04d.jar", i)));
    }
  }

  /// Returns the class path without the test kits, the SPI and any plugins.
  private List<Path> libraries() throws IOException {
    List<Path> own =
        Stream.of(type, Plugin.class, ControlPlane.class, PluginTestServer.class)
            .map(CompiledPlugin::locationOf)
            .toList();
    String classPath =
        System.getProperty("jdk.module.path", "")
            + File.pathSeparator
            + System.getProperty("java.class.path", "");
    List<Path> libraries = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      Path path = Path.of(entry);
      boolean hasClasses =
          Files.isDirectory(path) ? !entry.isEmpty() : entry.endsWith(".jar") && Files.exists(path);
      if (hasClasses && !own.contains(path.toRealPath()) && !isPlugin(path)) {
        libraries.add(path);
      }
    }
    return libraries;
  }

  private static boolean isPlugin(Path classes) throws IOException {
    if (Files.isDirectory(classes)) {
      return Files.exists(classes.resolve(SERVICE_FILE));
    }
    try (JarFile jar = new JarFile(classes.toFile())) {
      return jar.getEntry(SERVICE_FILE) != null;
    }
  }

  private static void copyAsJar(Path source, Path jar) throws IOException {
    if (!Files.isDirectory(source)) {
      Files.copy(source, jar);
      return;
    }
    try (ZipOutputStream zip =
            new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
        Stream<Path> files = Files.walk(source)) {
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        zip.putNextEntry(
            new ZipEntry(source.relativize(file).toString().replace(File.separatorChar, '/')));
        Files.copy(file, zip);
      }
    }
  }

  private static Path locationOf(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    if (source == null) {
      throw new ControlPlaneException(type.getName() + " is not in a jar or a class directory");
    }
    try {
      return Path.of(source.getLocation().toURI()).toRealPath();
    } catch (URISyntaxException | IOException e) {
      throw new ControlPlaneException("cannot locate " + type.getName() + ": " + e, e);
    }
  }
}
