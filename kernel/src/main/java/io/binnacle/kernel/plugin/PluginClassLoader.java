package io.binnacle.kernel.plugin;

import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.SecureClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Loads the classes of one plugin, isolated from the server and from other plugins.
///
/// The plugin sees the JDK, the SPI, JSpecify's annotations, SLF4J and its own jars. SPI classes
/// always come from the server, even if the plugin has a copy: two `Plugin` interfaces would be
/// different types. `URLClassLoader` does not fit, because it opens a jar by its path again and
/// again.
final class PluginClassLoader extends SecureClassLoader implements Closeable {
  private static final List<String> FROM_SERVER =
      List.of("io.binnacle.spi.", "org.jspecify.annotations.", "org.slf4j.");

  static {
    registerAsParallelCapable();
  }

  private final List<PrivateJarCopy> jars = new ArrayList<>();
  private final ClassLoader server;

  /// @param files the plugin's jar, then its libraries
  PluginClassLoader(String plugin, List<Path> files, ClassLoader server) throws IOException {
    super("plugin:" + plugin, ClassLoader.getPlatformClassLoader());
    this.server = server;
    try {
      for (Path file : files) {
        jars.add(new PrivateJarCopy(file));
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /// The checksum of the plugin's own jar.
  String checksum() {
    return jars.getFirst().checksum();
  }

  /// Reads a file of the plugin's jars.
  Optional<byte[]> read(String name) throws IOException {
    for (PrivateJarCopy jar : jars) {
      Optional<byte[]> content = jar.read(name);
      if (content.isPresent()) {
        return content;
      }
    }
    return Optional.empty();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    for (String prefix : FROM_SERVER) {
      if (name.startsWith(prefix)) {
        return server.loadClass(name);
      }
    }
    return super.loadClass(name, resolve);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try {
      for (PrivateJarCopy jar : jars) {
        Optional<byte[]> code = jar.read(name.replace('.', '/') + ".class");
        if (code.isPresent()) {
          definePackageOf(name, jar);
          CodeSource source = new CodeSource(jar.location(), (CodeSigner[]) null);
          return defineClass(name, code.get(), 0, code.get().length, source);
        }
      }
    } catch (IOException | IllegalStateException closedOrDamaged) {
      throw new ClassNotFoundException(name, closedOrDamaged);
    }
    throw new ClassNotFoundException(name);
  }

  /// Libraries read their own version from their package.
  private synchronized void definePackageOf(String className, PrivateJarCopy jar)
      throws IOException {
    String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
    if (getDefinedPackage(name) == null) {
      Attributes manifest = jar.manifest();
      definePackage(
          name,
          manifest.getValue(Attributes.Name.SPECIFICATION_TITLE),
          manifest.getValue(Attributes.Name.SPECIFICATION_VERSION),
          manifest.getValue(Attributes.Name.SPECIFICATION_VENDOR),
          manifest.getValue(Attributes.Name.IMPLEMENTATION_TITLE),
          manifest.getValue(Attributes.Name.IMPLEMENTATION_VERSION),
          manifest.getValue(Attributes.Name.IMPLEMENTATION_VENDOR),
          null);
    }
  }

  @Override
  protected @Nullable URL findResource(String name) {
    return find(name).findFirst().orElse(null);
  }

  @Override
  protected Enumeration<URL> findResources(String name) {
    return Collections.enumeration(find(name).toList());
  }

  private Stream<URL> find(String name) {
    return jars.stream().flatMap(jar -> jar.find(name).stream());
  }

  @Override
  public void close() throws IOException {
    for (PrivateJarCopy jar : jars) {
      jar.close();
    }
  }
}
