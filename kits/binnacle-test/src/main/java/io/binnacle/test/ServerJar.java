package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.launcher.AotCache;
import io.binnacle.launcher.FileOwnershipCheck;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/// Finds `binnacle.jar`: the file that the system property {@value #PROPERTY} names, or else the
/// one within this artifact. The latter is extracted once into the user's cache folder, below a
/// folder with its checksum. The artifact from `binnacle kit java` has none, and uses the
/// [InstalledJar].
final class ServerJar {
  private static final String PROPERTY = "binnacle.jar";
  private static final String NAME = "binnacle.jar";
  private static final String PREFIX = "jar-";
  private static final Duration MAX_AGE = Duration.ofDays(30);

  private ServerJar() {}

  static Path locate() {
    String configuredPath = System.getProperty(PROPERTY, "");
    if (!configuredPath.isEmpty()) {
      Path file = Path.of(configuredPath);
      if (!Files.isRegularFile(file)) {
        throw new ControlPlaneException(
            "the system property " + PROPERTY + ": file not found: " + file);
      }
      return file;
    }
    URL resource = ServerJar.class.getResource(NAME);
    if (resource == null) {
      return InstalledJar.locate(System.getenv());
    }
    try {
      return resource.openConnection() instanceof JarURLConnection connection
          ? extract(connection)
          : Path.of(resource.toURI());
    } catch (IOException | URISyntaxException e) {
      throw new ControlPlaneException("cannot read " + resource + ": " + e, e);
    }
  }

  private static Path extract(JarURLConnection resource) throws IOException {
    Optional<Path> cache = AotCache.folder().map(File::toPath);
    try {
      if (cache.isPresent()) {
        Path copy = extract(resource, cache.get());
        if (FileOwnershipCheck.findWeakness(copy).isEmpty()) {
          return copy;
        }
      }
    } catch (FileSystemException e) {
      // Containers often have no home, or one that cannot be written.
    }
    Path temporary = Files.createTempDirectory("binnacle-");
    Path copy = extract((JarURLConnection) resource.getURL().openConnection(), temporary);
    // The JVM deletes them in reverse order.
    List.of(temporary, copy.resolveSibling("."), copy)
        .forEach(path -> path.normalize().toFile().deleteOnExit());
    return copy;
  }

  /// Returns the extracted copy below `cache`, and creates it if needed. Several processes may do
  /// so at once: each writes a temporary file and then renames it.
  static Path extract(JarURLConnection resource, Path cache) throws IOException {
    resource.setUseCaches(false);
    JarEntry entry = resource.getJarEntry();
    Path folder = cache.resolve(String.format(PREFIX + "%08x-%d", entry.getCrc(), entry.getSize()));
    Path copy = folder.resolve(NAME);
    if (Files.isRegularFile(copy) && Files.size(copy) == entry.getSize()) {
      resource.getJarFile().close();
      return copy;
    }
    createPrivateDirectories(folder);
    Path incomplete = Files.createTempFile(folder, NAME, ".part");
    try (InputStream content = resource.getInputStream();
        CheckedInputStream checked = new CheckedInputStream(content, new CRC32())) {
      // Keeps the mode of the temporary file, which does not depend on the umask.
      try (OutputStream out = Files.newOutputStream(incomplete)) {
        checked.transferTo(out);
      }
      if (checked.getChecksum().getValue() != entry.getCrc()) {
        throw new IOException("its checksum is wrong; build or download binnacle-test again");
      }
      publish(incomplete, copy);
      deleteOldCopies(cache);
    } finally {
      Files.deleteIfExists(incomplete);
    }
    return copy;
  }

  private static void createPrivateDirectories(Path folder) throws IOException {
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } else {
      Files.createDirectories(folder);
    }
  }

  /// Deletes old copies, since each build of this artifact adds one. A deleted copy that is needed
  /// again is extracted again.
  private static void deleteOldCopies(Path cache) throws IOException {
    FileTime oldest = FileTime.from(Clock.systemUTC().instant().minus(MAX_AGE));
    List<Path> old;
    try (Stream<Path> copies = Files.list(cache)) {
      old =
          copies
              .filter(folder -> folder.getFileName().toString().startsWith(PREFIX))
              .map(folder -> folder.resolve(NAME))
              .filter(copy -> isOlder(copy, oldest))
              .toList();
    }
    for (Path copy : old) {
      try {
        Files.deleteIfExists(copy);
      } catch (IOException e) {
        // On Windows a file in use cannot be deleted.
      }
    }
  }

  private static boolean isOlder(Path copy, FileTime than) {
    try {
      return Files.getLastModifiedTime(copy).compareTo(than) < 0;
    } catch (IOException e) {
      return false;
    }
  }

  private static void publish(Path complete, Path copy) throws IOException {
    try {
      Files.move(complete, copy, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileAlreadyExistsException | AtomicMoveNotSupportedException e) {
      Files.move(complete, copy, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
