package io.binnacle.kernel.plugin;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.CRC32C;
import java.util.zip.ZipFile;

/// A private copy of a plugin's jar, so that an administrator can overwrite the original while the
/// server runs. The copy has no name once it is open, so even a killed process leaves nothing
/// behind. Thread-safe.
final class PrivateJarCopy implements Closeable {
  private final URL location;
  private final JarFile copy;

  PrivateJarCopy(Path original) throws IOException {
    location = original.toUri().toURL();
    Path temporary = Files.createTempFile("binnacle-plugin-", ".jar");
    try {
      // Files.copy to a path would replace the file, which only this user can write.
      try (OutputStream out = Files.newOutputStream(temporary)) {
        Files.copy(original, out);
      }
      copy =
          new JarFile(
              temporary.toFile(),
              /* verify= */ false,
              ZipFile.OPEN_READ | ZipFile.OPEN_DELETE,
              Runtime.version());
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /// Where the original was.
  URL location() {
    return location;
  }

  Attributes manifest() throws IOException {
    Manifest manifest = copy.getManifest();
    return manifest == null ? new Attributes() : manifest.getMainAttributes();
  }

  Optional<byte[]> read(String name) throws IOException {
    JarEntry entry = copy.getJarEntry(name);
    if (entry == null) {
      return Optional.empty();
    }
    try (InputStream in = copy.getInputStream(entry)) {
      return Optional.of(in.readAllBytes());
    }
  }

  /// Returns a URL that names an entry of the original, and reads that of the copy.
  Optional<URL> find(String name) {
    JarEntry entry = copy.getJarEntry(name);
    if (entry == null) {
      return Optional.empty();
    }
    try {
      URI path = new URI(null, null, "/" + name, null);
      return Optional.of(
          URL.of(new URI("jar:" + location + "!" + path.getRawPath()), new EntryHandler()));
    } catch (URISyntaxException | MalformedURLException e) {
      throw new IllegalArgumentException("not the name of a resource: " + name, e);
    }
  }

  private final class EntryHandler extends URLStreamHandler {
    /// A URL that is resolved against another keeps its handler.
    @Override
    protected URLConnection openConnection(URL url) throws IOException {
      String path = url.getPath();
      JarEntry entry =
          copy.getJarEntry(
              URI.create(path.substring(path.lastIndexOf("!/") + 1)).getPath().substring(1));
      if (entry == null) {
        throw new FileNotFoundException(url.toString());
      }
      return new URLConnection(url) {
        @Override
        public void connect() {}

        @Override
        public InputStream getInputStream() throws IOException {
          return copy.getInputStream(entry);
        }

        @Override
        public long getContentLengthLong() {
          return entry.getSize();
        }
      };
    }
  }

  /// Returns a checksum of the content, which two builds of the same sources share. `META-INF` is
  /// left out, because build tools record the time and the machine there.
  String checksum() {
    CRC32C sum = new CRC32C();
    copy.stream()
        .filter(entry -> !entry.isDirectory() && !entry.getName().startsWith("META-INF/"))
        .map(entry -> entry.getName() + "\n" + entry.getCrc() + "\n")
        .sorted()
        .forEach(line -> sum.update(line.getBytes(StandardCharsets.UTF_8)));
    return "%08x".formatted(sum.getValue());
  }

  @Override
  public void close() throws IOException {
    copy.close();
  }
}
